# shellcheck shell=sh
# Sourced by the recording scripts: runs the release in $jar on a temporary data folder.
java=${JAVA_HOME:?must name a JDK 25}/bin/java
LAKE_DATA=$(mktemp -d)
export LAKE_DATA LAKE_PORT=18480 LAKE_BACKUP_KEEP=0
url=http://127.0.0.1:$LAKE_PORT

lake() { "$java" -jar "${jar:?}" "$@"; }
api() {
  path=$1
  shift
  curl -sS --fail-with-body -H "Authorization: Bearer $token" "$@" "$url$path"
}

# Starts the lake and sets $token. The lake is stopped and removed when the script ends.
start_lake() {
  lake up >"$LAKE_DATA.log" 2>&1 &
  trap 'lake stop; rm -rf "$LAKE_DATA" "$LAKE_DATA.log"' EXIT
  until grep -q 'access token' "$LAKE_DATA.log" && curl -fs "$url/health/ready" >/dev/null; do
    kill -0 $!
    sleep 1
  done
  token=$(sed -n '/access token.*:$/{n;s/ //gp;}' "$LAKE_DATA.log")
}
