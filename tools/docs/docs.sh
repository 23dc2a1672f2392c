# shellcheck shell=sh disable=SC2154
# ./lake docs; sourced by the launcher, whose functions and variables it uses.

usage() {
  cat <<EOF
Usage: $self docs build|check
  build  Update the generated pages, and render new and changed Mermaid diagrams to SVG.
  check  Report outdated pages and diagrams, and broken links. $self test does this too.
EOF
}

case "$*" in
  build) want_headless_browser ;;
  check) ;;
  -h | --help) usage && exit ;;
  *) usage >&2 && exit 2 ;;
esac

want_servers # the schema page is generated from a real database
use_build_tools
cd "$home" || exit
if [ "$1" = build ]; then
  LAKE_CHROMIUM=${LAKE_CHROMIUM:-$(command -v chromium-headless-shell || command -v chromium)}
  export LAKE_CHROMIUM
  installed=tools/docs/node_modules/.package-lock.json
  if [ ! -f "$installed" ] || changed_since "$installed" tools/docs/package-lock.json; then
    say "installing mermaid-cli"
    # Without scripts, Puppeteer does not download a browser of its own.
    (cd tools/docs && npm ci --ignore-scripts --no-audit --no-fund --silent)
    touch "$installed"
  fi
fi
say "compiling"
maven -q -Dweb.skip=true -pl modules/app -am test-compile \
  dependency:build-classpath -Dmdep.outputFile=target/docs.classpath
cd modules/app || exit
exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.util.logging.config.file=/dev/null \
  -cp "target/test-classes:target/classes:$(cat target/docs.classpath)" datapunk.lake.app.docs.DocsCommand "$1"
