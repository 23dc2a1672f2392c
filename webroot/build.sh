#!/bin/sh
# Builds the page into dist/ for Maven: packages only when the lock file changed, the bundle only when a source did.
set -eu
cd "$(dirname -- "$0")"
while [ -n "${LAKE_PAGE_JOB:-}" ] && kill -0 "$LAKE_PAGE_JOB" 2>/dev/null; do sleep 1; done # ./lake has started it early
# A build alone needs only the "dependencies", which take half the time to install.
case "${1:-build} ${2:-}" in
  "build " | "test true") needed=vite scope=--omit=dev ;;
  *) needed=vitest scope=--include=dev ;;
esac
if [ ! -f node_modules/.package-lock.json ] || [ ! -d "node_modules/$needed" ] \
  || [ -n "$(find package-lock.json -newer node_modules/.package-lock.json)" ]; then
  npm ci "$scope" --no-audit --no-fund --loglevel=error >/dev/null \
    || { echo "lake: npm could not install the packages of the web interface" >&2 && exit 1; }
  touch node_modules/.package-lock.json
fi
case "${1:-build}" in
  packages) ;;
  build)
    if [ ! -f dist/index.html ] || [ -n "$(find src public licences index.html vite.config.ts package-lock.json -newer dist/index.html -type f | head -n 1)" ]; then
      npm run --silent build -- --logLevel warn
      touch dist/index.html
    fi
    ;;
  test) # Maven's skipTests, its maven.test.failure.ignore, and where it keeps the reports of tests
    [ "$2" = true ] && exit 0
    npm run --silent test && exit 0
    mkdir -p "$4"
    echo "<testsuite name='page' time='0'><testcase name='npm run test'><failure message='failed'/></testcase></testsuite>" \
      >"$4/TEST-page-test.xml"
    [ "$3" = true ] || exit 1
    ;;
esac
