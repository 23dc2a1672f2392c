# shellcheck shell=sh disable=SC2154
# ./lake dev; sourced by the launcher, whose functions and variables it uses.

page_port=5173
api_port=8090
debug_port=5005

usage() {
  cat <<EOF
Usage: $self dev
Run a development lake with sample data until Ctrl-C. It has its own data folder, target/dev/data,
and ignores your settings.

  http://localhost:$page_port   web interface; changes in webroot/ appear at once
  http://localhost:$api_port   API; recompiled and restarted when a file in modules/ changes
  localhost:$debug_port          Java debugger
EOF
}

case "$*" in
  "") ;;
  -h | --help) usage && exit ;;
  *) usage >&2 && exit 2 ;;
esac

want_servers
use_build_tools
cd "$home" || exit
work=$home/target/dev
mkdir -p "$work"
sh webroot/build.sh packages
(cd webroot && npm run --silent types >/dev/null) # for editors
for variable in $(env | sed -n 's/^\(LAKE_[A-Z0-9_]*\)=.*/\1/p'); do
  [ "$variable" = LAKE_PG_BIN ] || unset "$variable"
done

server=
stop_server() {
  [ -z "$server" ] || { kill "$server" 2>/dev/null && wait "$server"; } || true
  server=
}

start_server() {
  touch "$work/compiled"
  say "compiling"
  if ! MAVEN_OPTS="$MAVEN_OPTS -XX:TieredStopAtLevel=1" maven -q -Dweb.skip=true -pl modules/app -am compile \
    dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=target/dev.classpath >"$work/build.log" 2>&1; then
    grep '^\[ERROR\]' "$work/build.log" | head -n 20 >&2
    say "compilation failed; waiting for the next change"
    return 0
  fi
  LAKE_PORT=$api_port "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xmx512m --enable-native-access=ALL-UNNAMED \
    "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:$debug_port" \
    -Dlake.home="$work" -Dlake.command="LAKE_DATA=target/dev/data $self" \
    -cp "modules/app/target/classes:$(cat modules/app/target/dev.classpath)" datapunk.lake.app.Main demo &
  server=$!
  say "the web interface with hot reload is at http://localhost:$page_port"
}

(cd webroot && LAKE_DEV_API=http://127.0.0.1:$api_port exec node_modules/.bin/vite --port "$page_port" --strictPort \
  --clearScreen false) &
vite=$!
trap 'kill "$vite" 2>/dev/null || true; stop_server' EXIT
trap 'exit 130' HUP INT TERM
start_server
while kill -0 "$vite" 2>/dev/null; do
  if changed_since "$work/compiled" pom.xml modules; then
    stop_server
    start_server
  fi
  sleep 1
done
die "Vite has stopped"
