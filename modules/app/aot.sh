# shellcheck shell=sh disable=SC2154
# Starts the server with the JDK's ahead-of-time (AOT) cache of loaded and linked classes; sourced by the launcher.
# A server without one lists the classes that it loads, and the cache is built from that list in the background.

aot_delay=${aot_delay:-300} # seconds; by then a first import has loaded its classes
aot_folder=$data/cache/java
aot_min_free_kb=1000000

aot_path() { # depends on the JDK, flags and jar; Java 25 would run stale classes from the cache of an older jar
  key=$({ cat "$JAVA_HOME/release" && flags && wc -c "$jar" && date -r "$jar" +%s; } 2>/dev/null | cksum)
  printf '%s\n' "$aot_folder/${key%% *}.aot"
}

aot_step() { # runs a command so that stopping the background job also stops it
  "$@" &
  trap 'kill $!; wait; [ -z "$aot_attempted" ] || rm -f "$aot_cache.new" "$aot_cache.tried"; exit' TERM
  wait $!
}

aot_create() {
  aot_attempted=
  aot_step sleep "$aot_delay"
  free_kb=$(sed -n 's/^MemAvailable: *\([0-9]*\) kB$/\1/p' /proc/meminfo)
  [ "${free_kb:-$aot_min_free_kb}" -ge "$aot_min_free_kb" ] && [ "$(aot_path)" = "$aot_cache" ] || return 0
  sed '$d' "$aot_temp/loaded" >"$aot_temp/classes" || return 0 # the last line may be incomplete
  # One attempt only: under a tight memory limit, it could get the whole container killed.
  [ -d "$data" ] && mkdir -p "$aot_folder" && (set -C && : >"$aot_cache.tried") || return 0
  aot_attempted=true
  find "$aot_folder" -type f ! -name "${aot_cache##*/}*" -delete
  # shellcheck disable=SC2046
  aot_step nice -n 19 "$JAVA_HOME/bin/java" $(flags) -Xshare:dump -XX:+AOTClassLinking -cp "$jar" \
    -XX:SharedClassListFile="$aot_temp/classes" -XX:SharedArchiveFile="$aot_cache.new" >"$aot_folder/create.log" 2>&1 \
    && mv "$aot_cache.new" "$aot_cache"
  rm -f "$aot_cache.new"
}

aot_exec() { # aot_exec JAVA ARGUMENT…: chooses the cache at every restart, because the jar may have changed
  java=$1
  shift
  cache=$(aot_path)
  # The cache is code, so it must belong to this user. Java ignores a damaged one.
  if [ -n "$(find "$cache" -type f -user "$(id -u)" 2>/dev/null)" ]; then
    exec "$java" -XX:AOTCache="$cache" -XX:+VerifySharedSpaces -Xlog:aot=off -Xlog:cds=off "$@"
  fi
  [ ! -d "$aot_temp" ] || set -- -XX:DumpLoadedClassList="$aot_temp/loaded" "$@"
  exec "$java" "$@"
}

serve_with_aot() { # serve_with_aot JAVA ARGUMENT…: returns how the server ended
  case "${LAKE_JVM:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
    *-XX:AOT* | *-XX:Shared* | *-Xshare* | *-agent* | *-javaagent*)
      serve "$@"
      return
      ;;
  esac
  aot_cache=$(aot_path)
  aot_temp= # exists as long as the background job runs
  if [ ! -e "$aot_cache.tried" ] && aot_temp=$(mktemp -d 2>/dev/null); then
    { aot_create || true; rm -rf "$aot_temp"; } </dev/null >/dev/null 2>&1 &
    aot_job=$!
  fi
  ended=0
  serve aot_exec "$@" || ended=$?
  if [ -d "$aot_temp" ]; then
    kill "$aot_job" 2>/dev/null || true
    wait "$aot_job" 2>/dev/null || true
    rm -rf "$aot_temp"
  fi
  return "$ended"
}
