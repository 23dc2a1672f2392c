#!/bin/sh
# Runs Spotless, Error Prone with NullAway, svelte-check, ESLint and ShellCheck; README.md says on which files.
# Needs JAVA_HOME, compiled modules and their target/test.classpath; ./lake test provides them.
set -eu
cd "$(dirname -- "$0")/../.."
work=target/lint
cache=target/lint-cache
rm -rf "$work"
mkdir -p "$work/classes" "$cache"

{
  echo lake
  find .ci modules tools webroot \( -name target -o -name node_modules -o -name dist \) -prune -o -type f -print
} | LC_ALL=C sort >"$work/all"
LC_ALL=C comm -23 "$work/all" tools/lint/exempt.txt >"$work/new"

# Prints each Java source folder with a checksum of all that its findings depend on: its files, the main sources of its
# module and of the modules on its class path, the libraries and these rules.
fingerprint_folders() {
  grep -E '\.java$|/pom\.xml$' "$work/all" | xargs cksum >"$work/checksums"
  rules=$(cksum pom.xml tools/lint/lint.sh tools/lint/RunJavac.java tools/lint/exempt.txt "$JAVA_HOME/release")
  for folder in modules/*/src/main/java modules/*/src/test/java; do
    module=${folder%%/src/*}
    used=$({ echo "$module" && grep -oE 'modules/[^/:]+/target' "$module/target/test.classpath"; } | cut -d/ -f2 | paste -sd'|' -)
    echo "$folder $({ echo "$rules" && grep -E " ($folder/|modules/($used)/(src/main/|pom))" "$work/checksums"; } | cksum)"
  done
  echo "tools $({ echo "$rules" && grep -v ' modules/[^/]*/src/test/' "$work/checksums"; } | cksum)"
}

add_pass() { # add_pass LIST ERROR_PRONE_OPTIONS: writes the arguments of javac for the files in $work/LIST
  : >"$work/$1.args.log"
  [ -s "$work/$1" ] || return 0
  cat - "$work/options" "$work/$1" >"$work/$1.args" <<EOF
-Xmaxwarns 1000 -proc:none -implicit:none -parameters -encoding UTF-8 -d $work/classes
-XDcompilePolicy=simple --should-stop=ifError=FLOW -XDaddTypeAnnotationsToSymbol=true
-processorpath "$(cat "$work/processor.classpath")" "-Xplugin:ErrorProne $2"
EOF
}

run_passes() {
  set -- "$work"/*.args
  [ -f "$1" ] || return 0
  set -- -cp "$(cat "$work/processor.classpath")" tools/lint/RunJavac.java "$@"
  for package in api code comp file main model parser processing tree util; do
    set -- "--add-opens=jdk.compiler/com.sun.tools.javac.$package=ALL-UNNAMED" "$@"
  done
  # With its usual inlining, the optimising compiler takes more time than it saves.
  "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xms900m -XX:MaxInlineLevel=3 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600 \
    -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages "$@"
}

error_prone() {
  fingerprint_folders >"$work/folders"
  touch "$cache/folders"
  grep -vxFf "$cache/folders" "$work/folders" | sed 's,^\([^ ]*\) .*,^\1/.*\\.java$,' >"$work/changed"
  [ -s "$work/changed" ] || return 0
  main='^modules/[^/]*/src/main/'
  grep -f "$work/changed" "$work/new" | grep -v '/package-info\.java$' >"$work/java"
  grep "$main" "$work/java" >"$work/new-main"
  grep -v "$main" "$work/java" >"$work/new-tests"
  grep -f "$work/changed" "$work/all" | grep "$main" | LC_ALL=C comm -23 - "$work/new-main" >"$work/exempt-main"

  mvn -B -ntp -q -N -Plint dependency:build-classpath -Dmdep.outputFile="$work/processor.classpath" || return
  {
    # Main classes come first, because a package of tests may have a package-info without @NullMarked.
    ls -d modules/*/target/classes
    ls -d modules/*/target/test-classes
    for list in modules/*/target/test.classpath; do
      tr ':' '\n' <"$list"
      echo
    done | sort -u
  } | paste -sd: - | sed 's/.*/-classpath "&"/' >"$work/options"
  nullaway='-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true'
  add_pass exempt-main "-XepDisableAllWarnings $nullaway"
  add_pass new-main "$nullaway"
  add_pass new-tests -Xep:NullAway:OFF
  run_passes
  status=$?
  grep -hv '^Note: ' "$work"/*.args.log
  # Not -Werror, which would stop at the first class with a warning.
  [ "$status" = 0 ] && ! grep -Eq '(^|: )warning: ' "$work"/new-*.args.log && cp "$work/folders" "$cache/folders"
}

eslint() { # its cache notices a changed configuration, but not a new version of a plugin
  grep -E '\.(ts|js|mjs|svelte)$' "$work/new" \
    | xargs webroot/node_modules/.bin/eslint --config webroot/eslint.config.js --max-warnings 0 --cache \
      --cache-strategy content --cache-location "$cache/eslint-$(cksum <webroot/package-lock.json | cut -d' ' -f1)"
}

fail() { echo "lint failed: $1" >>"$work/failed"; }

# A pipeline runs both sides at once, and Ctrl-C stops both.
{ error_prone || fail "Error Prone or NullAway"; } >&2 | {
  mvn -B -ntp -q -Pformat spotless:check || fail "formatting. Fix it with: mvn -Pformat spotless:apply"
  (cd webroot && npm run --silent check) || fail "the types of the web interface. Check them with: npm run check"
  eslint || fail ESLint
  grep -E '\.sh$|^lake$|^\.ci/' "$work/new" | xargs shellcheck || fail ShellCheck
}
[ ! -f "$work/failed" ] || {
  cat "$work/failed" >&2
  exit 1
}
