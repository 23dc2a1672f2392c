#!/bin/sh
# Runs Error Prone, ESLint and ShellCheck on every file that is not listed in exempt.txt.
# Needs JAVA_HOME, compiled modules and their target/test.classpath; ./lake test provides them.
set -eu
cd "$(dirname -- "$0")/../.."
work=target/lint
rm -rf "$work"
mkdir -p "$work/classes"

{
  echo lake
  find .ci modules tools webroot \( -name target -o -name node_modules -o -name dist \) -prune -o -type f -print
} | LC_ALL=C sort | LC_ALL=C comm -23 - tools/lint/exempt.txt >"$work/new"

# Writes the new files that match a pattern to $work/files; fails if there are none.
select_files() {
  grep -E "$1" "$work/new" | grep -v '/package-info\.java$' >"$work/files"
}

error_prone() {
  mvn -B -ntp -q -N -Plint dependency:build-classpath -Dmdep.outputFile="$work/processor.classpath" || return
  {
    ls -d modules/*/target/classes modules/*/target/test-classes
    for list in modules/*/target/test.classpath; do
      tr ':' '\n' <"$list"
      echo
    done | sort -u
  } | paste -sd: - | sed 's/.*/-classpath "&"/' >"$work/options"
  set --
  for package in api code comp file main model parser processing tree util; do
    set -- "$@" "-J--add-opens=jdk.compiler/com.sun.tools.javac.$package=ALL-UNNAMED"
  done
  "$JAVA_HOME/bin/javac" "$@" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC \
    -Xmaxwarns 1000 -proc:none -implicit:none -parameters -encoding UTF-8 -d "$work/classes" \
    -XDcompilePolicy=simple --should-stop=ifError=FLOW -XDaddTypeAnnotationsToSymbol=true \
    -processorpath "$(cat "$work/processor.classpath")" -Xplugin:ErrorProne \
    "@$work/options" "@$work/java" 2>"$work/javac.log" || echo "error: javac failed" >>"$work/javac.log"
  cat "$work/javac.log" >&2
  # Not -Werror, which would stop at the first class with a warning.
  ! grep -Eq '(^|: )(warning|error): ' "$work/javac.log"
}

failed=
javac=
if select_files '^(modules/[^/]+/src/(main|test)/java|tools)/.*\.java$'; then
  mv "$work/files" "$work/java"
  error_prone &
  javac=$!
fi
if select_files '\.(ts|js|mjs|svelte)$'; then
  xargs webroot/node_modules/.bin/eslint --config webroot/eslint.config.js --max-warnings 0 <"$work/files" \
    || failed="$failed ESLint"
fi
if select_files '\.sh$|^lake$|^\.ci/'; then
  xargs shellcheck <"$work/files" || failed="$failed ShellCheck"
fi
[ -z "$javac" ] || wait "$javac" || failed="$failed Error-Prone"
[ -z "$failed" ] || {
  echo "lint failed:$failed" >&2
  exit 1
}
