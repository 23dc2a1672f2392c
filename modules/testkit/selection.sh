# shellcheck shell=sh disable=SC2154
# ./lake test -Dtest=A,B and ./lake test FEATURE; sourced by test.sh, whose functions and variables it uses.

# Prints the shell pattern of each class that -Dtest includes, then its methods or "*". Surefire applies the exclusions.
selectors() {
  printf '%s\n' "$selection" | tr -d ' ' | tr , '\n' | sed -E -e '/^!|^$/d' -e 's/^%regex.*/*/' -e '/#./!s/#?$/#*/' \
    -e 's/^#/*#/' -e 's/(\.java|\.class|\$[^#]*)#/#/' -e 's,\*\*[/.],,g' -e 'y,.#,/ ,' | grep . || echo '* *'
}

find_selected() { # prints the source files of the selected classes
  selectors | while read -r class _; do
    find modules/*/src/test/java -path "*/$class.java" | grep -E '(Test|Properties|IT|Golden)\.java$' \
      || die "no test class matches '$class'. Their names end in Test, Properties, IT or Golden."
  done
}

selected_uses() { # whether a selected class contains a pattern
  echo "$selected" | xargs grep -lE "$1" | grep -q .
}

# Maven compiles only stale files here, so the classes that refer to a changed or deleted class are made stale too.
# A source that is newer than the last test run counts as changed, because ./lake build does not compile its tests.
delete_outdated_classes() {
  find modules/*/target/classes modules/*/target/test-classes -name '*.class' ! -name '*$*' 2>/dev/null | while read -r class; do
    case "$class" in */target/classes/*) tree=main ;; *) tree='test' ;; esac
    name=${class#*/target/*classes/}
    source=${class%%/target/*}/src/$tree/java/${name%.class}.java
    # shellcheck disable=SC3013 # -nt is in every sh, and in POSIX since 2024.
    if [ ! -f "$source" ] || [ "$source" -nt "$class" ] || [ "$source" -nt target/test-started ]; then echo "${name%.class}"; fi
  done >target/changed-classes
  [ -s target/changed-classes ] || return 0
  LC_ALL=C grep -rlFf target/changed-classes --include='*.class' modules/*/target/*classes | sed 's/[$.].*//' | sort -u \
    | while read -r class; do
      # Without maven-status, the next ordinary build compiles the whole module, and so reaches indirect users.
      rm -rf "$class.class" "$class"\$*.class "${class%%/target/*}/target/maven-status"
    done
}

run_selected() { # run_selected [MAVEN_ARGUMENT…]
  delete_outdated_classes
  touch target/test-started
  if selected_uses 'BrowserTestCase|BrowserSession'; then
    sh webroot/build.sh packages
    sh webroot/build.sh build
  fi
  if selected_uses 'app/target/lake\.jar'; then built || build; fi
  if selected_uses '[/"]licences[/"]'; then
    sh webroot/build.sh packages
    set -- -Dlicences.skip=false "$@"
  else
    set -- -Dlicense.skipAddThirdParty "$@"
  fi
  run_maven -Dweb.skip=true -Dmaven.compiler.useIncrementalCompilation=false "-Dlake.test.excluded=$excluded" \
    -pl "$(echo "$selected" | cut -d/ -f1,2 | sort -u | paste -sd, -)" -am "-Dtest=$selection" "$@" test
  if grep -Eq 'NoSuch(Method|Field)Error|AbstractMethodError|IncompatibleClassChangeError' target/test.log; then
    say "a class may be outdated. Add --rebuild to compile everything again."
  fi
}

unmatched_selectors() { # prints those that no report mentions; a class that was skipped as a whole has no method name
  grep -q 'BUILD SUCCESS' target/test.log || return 0
  cat modules/*/target/surefire-reports/TEST-*.xml 2>/dev/null \
    | sed -n 's/.*<testcase name="\([^"([]*\)[^"]*" classname="\([^"$]*\).*/\/\2#\1/p' | tr . / >target/tests-run
  selectors | while read -r class methods; do
    echo "$methods" | tr + '\n' | while read -r method; do
      pattern=$(printf '%s\n' "/$class#($method)?\$" | sed -e 's/\*/.*/g' -e 's/\([^)]\)?/\1./g')
      grep -Eq "$pattern" target/tests-run || printf ' %s' "$class#$method"
    done
  done
}
