#!/bin/sh
# Runs the client for the tests, after installing its packages and compiling it if necessary.
set -eu
cd "$(dirname -- "$0")"
if [ ! -f node_modules/.package-lock.json ] || [ -n "$(find package-lock.json -newer node_modules/.package-lock.json)" ]; then
  npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null
  touch node_modules/.package-lock.json
fi
if [ ! -f target/client.js ] || [ -n "$(find client.ts package-lock.json -newer target/client.js)" ]; then
  npm run --silent build
fi
exec node target/client.js
