# What ./lake test does; read by ./lake, whose functions and variables it uses.

usage() {
  cat <<'EOF'
./lake test                  the tests of all modules and of the page, Error Prone, NullAway, formatting, linters
./lake test --all            the same, and the tests tagged "slow"; some of those need micromamba
./lake test --lint           only the linters (see tools/lint/README.md)
./lake test --fast           only tests that need no server, no browser and no network; compiles without the checks
./lake test --changed        only modules with changes that upstream does not have, and the modules that use them
./lake test --fast --changed both
./lake test -Dtest=ArcTest    other words go to Maven: here one test class

A test class that needs a server, a browser or the network has a name that ends in IT; --fast runs the classes named
…Test and …Properties. At the end stand the times, what failed and why, and how many tests passed. All that Maven said is
in target/test.log.
EOF
}

changed_modules() { # those with a file that differs from upstream; a file outside the modules counts for what reads it
  base=$(git merge-base HEAD '@{upstream}' 2>/dev/null || git merge-base HEAD origin/HEAD 2>/dev/null \
    || git merge-base HEAD main 2>/dev/null) || die "--changed needs Git and a branch to compare with: an upstream, or main"
  { git diff --name-only "$base" && git ls-files --others --exclude-standard; } | while IFS=/ read -r top module _; do
    case "$top" in
      modules) echo "$module" ;;
      webroot) echo web ;;
      pom.xml) ls modules ;;
      *) echo app ;; # it checks documents and settings
    esac
  done | sort -u
}

with_users() { # the modules given, and those whose pom names one of them, and so on
  before=
  while [ "$*" != "$before" ]; do
    before=$*
    # shellcheck disable=SC2046
    set -- $({
      printf '%s\n' "$@"
      for module in "$@"; do
        grep -l "<artifactId>lake-$module</artifactId>" modules/*/pom.xml | cut -d/ -f2
      done
    } | sort -u)
  done
  echo "$*"
}

want_headless_browser() { # Chromium without its windows needs half the CPU time; where it cannot be had, the whole one does
  if have chromium-headless-shell || [ -n "${LAKE_CHROMIUM:-}" ]; then return 0; fi
  refresh
  if [ "$(id -u)" = 0 ] && apt-get install --simulate chromium-headless-shell >/dev/null 2>&1; then
    want chromium-headless-shell
  else
    want_browser
  fi
}

use_newer_postgres() { # for the tests of a newer pg_restore, which are skipped without it
  [ -z "${LAKE_TEST_NEWER_PG_BIN:-}" ] || return 0
  have micromamba || { say "micromamba is missing, so the tests with PostgreSQL 18 are skipped" && return 0; }
  [ -x target/postgresql-18/bin/pg_restore ] \
    || micromamba create -q -y -p "$home/target/postgresql-18" -c conda-forge postgresql=18 >&2
  export LAKE_TEST_NEWER_PG_BIN="$home/target/postgresql-18/bin"
}

forget_unchecked() { # Maven would not compile again what a quick build compiled without Error Prone and NullAway
  for classes in modules/*/target/classes; do
    if [ ! -f target/checked ] || [ -n "$(find "$classes" -name '*.class' -newer target/checked 2>/dev/null | head -n 1)" ]; then
      rm -rf "$classes"
    fi
  done
}

patterns() { # of the test classes in some folders: patterns "FOLDER…" "ENDING…"
  for folder in $1; do
    for ending in $2; do printf '%s/**/*%s,' "$folder" "$ending"; done
  done
}

run_maven() { # shows a line for each test class; the rest is in the log
  say "building and testing; all that Maven says is in target/test.log"
  maven -T 2 --fail-at-end -Dmaven.test.failure.ignore=true -Dsurefire.failIfNoSpecifiedTests=false "$@" 2>&1 \
    | tee target/test.log \
    | sed -un -e 's/^\[INFO\] Tests run.* elapsed: \(.*\) s -- in datapunk\.lake\./  \1 s /p' \
      -e 's/^\[ERROR\] Tests run.* elapsed: \(.*\) s <<<.* in datapunk\.lake\./! \1 s /p' \
      -e 's/^\[ERROR\] \(COMPILATION ERROR\).*/! \1/p'
}

classpaths="dependency:build-classpath -Dmdep.outputFile=target/test.classpath" # for the linters

fast=
all=
lint_only=
changed=
for word in "$@"; do
  shift
  case "$word" in
    --help | -h) usage && exit ;;
    --fast) fast=yes ;;
    --lint) lint_only=yes ;;
    --all) all=yes && set -- "$@" -Dlake.test.excluded=none ;;
    --changed) changed=yes ;;
    *) set -- "$@" "$word" ;;
  esac
done
cd "$home"
if [ -n "$changed" ]; then
  # shellcheck disable=SC2046
  changed=$(with_users $(changed_modules))
  [ -n "$changed" ] || { say "nothing has changed" && exit; }
  say "testing what changed and what uses it: $changed"
fi
want_build_tools
[ -n "$fast" ] || have shellcheck || want shellcheck
if [ -z "$fast$lint_only" ]; then
  want_servers
  want_headless_browser
  want_mosquitto
  have pgbouncer || [ -x /usr/sbin/pgbouncer ] || want pgbouncer
fi
install
use_java
mkdir -p target
if [ -n "$lint_only" ]; then
  use_node
  sh webroot/build.sh packages
  # shellcheck disable=SC2086
  maven -q -Dfast -Dweb.skip=true test-compile $classpaths
  exec sh tools/lint/lint.sh
fi
rm -rf modules/*/target/surefire-reports
[ -z "$all" ] || use_newer_postgres

folders=datapunk/lake
# shellcheck disable=SC2086
[ -z "$changed" ] || folders=$(printf 'datapunk/lake/%s ' $changed)
if [ -n "$fast" ]; then
  set -- "-Dtest=$(patterns "$folders" 'Test Properties')" "$@"
elif [ -n "$changed" ]; then
  set -- "-Dtest=$(patterns "$folders" 'Test Properties IT Golden')" "$@"
fi
unformatted=
unlinted=
MAVEN_OPTS="$MAVEN_OPTS -XX:TieredStopAtLevel=1" # most of it is over before a better compiler would pay
if [ -n "$fast" ]; then
  LAKE_TEST_DATABASE=none LAKE_TEST_REDIS=none run_maven -Dfast -Dweb.skip=true "$@" test
else
  use_node
  say "checking the formatting"
  maven -T 2 -Pformat spotless:check -q || unformatted="formatting: mend it with: mvn -Pformat spotless:apply"
  forget_unchecked
  # One PostgreSQL for all test classes. If this run is killed, the next one finds by the name that nobody needs it.
  LAKE_TEST_HOME=$(mktemp -d "/tmp/lake-test-$$-XXXXXX")
  export LAKE_TEST_HOME
  # shellcheck disable=SC2086
  run_maven -Ptogether "$@" verify $classpaths
  touch target/checked
  rm -rf "$LAKE_TEST_HOME"
  say "running the linters"
  sh tools/lint/lint.sh || unlinted="linters: run them alone with: ./lake test --lint"
fi
result=0
"$JAVA_HOME/bin/java" modules/testkit/src/main/java/datapunk/lake/testkit/report/TestSummary.java . ${unformatted:+"$unformatted"} \
  ${unlinted:+"$unlinted"} || result=$?
cat target/test-summary.txt
exit "$result"
