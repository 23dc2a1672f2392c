# shellcheck shell=sh disable=SC2154
# Starts Java with the JDK's ahead-of-time (AOT) cache of loaded and linked classes; sourced by the launcher.
# The server and the commands have one cache each. Both are built in the background while a server runs: that of the
# commands from a short training run, and that of the server from the list of classes that the server has loaded.

aot_delay=${aot_delay:-300} # seconds; by then a first import has loaded its classes
aot_commands_delay=3        # seconds; by then a server that cannot start has ended
aot_folder=$data/cache/java
aot_min_free_kb=1000000

aot_path() { # aot_path FOLDER [FLAGS]: depends on the JDK and the jar; Java 25 would run stale classes of an older jar
  key=$({ cat "$JAVA_HOME/release" && echo "${2:-}" && wc -c "$jar" && date -r "$jar" +%s; } 2>/dev/null | cksum)
  printf '%s\n' "$1/${key%% *}.aot"
}

aot_server_path() { aot_path "$aot_folder" "$(flags)"; }
aot_commands_path() { aot_path "$aot_folder/commands"; } # without the flags, as commands often lack the server's LAKE_HEAP

aot_is_off() { # Java refuses a cache together with these options
  case "${LAKE_JVM:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
    *-XX:AOT* | *-XX:Shared* | *-XX:DumpLoaded* | *-Xshare* | *-agent* | *-javaagent*) ;;
    *) return 1 ;;
  esac
}

aot_step() { # runs a command so that stopping the background job also stops it
  "$@" &
  trap 'kill $!; wait; [ -z "$aot_attempt" ] || rm -f "$aot_attempt.new" "$aot_attempt.tried"; exit' TERM
  wait $!
}

aot_java() { # aot_java ARGUMENT…: runs Java with the lowest priority
  # shellcheck disable=SC2046
  aot_step nice -n 19 "$JAVA_HOME/bin/java" $(flags) -cp "$jar" "$@" >>"${aot_attempt%/*}/create.log" 2>&1
}

aot_create() { # aot_create CACHE LIST_CLASSES: the function that is named leaves a list in $aot_temp/classes
  free_kb=$(sed -n 's/^MemAvailable: *\([0-9]*\) kB$/\1/p' /proc/meminfo)
  [ "${free_kb:-$aot_min_free_kb}" -ge "$aot_min_free_kb" ] || return 0
  # One attempt only: under a tight memory limit, it could get the whole container killed.
  [ -d "$data" ] && mkdir -p "${1%/*}" && (set -C && : >"$1.tried") || return 0
  aot_attempt=$1
  find "${1%/*}" -maxdepth 1 -type f ! -name "${1##*/}*" -delete
  if "$2" && aot_java -Xshare:dump -XX:+AOTClassLinking \
    -XX:SharedClassListFile="$aot_temp/classes" -XX:SharedArchiveFile="$1.new"; then
    # A jar that was replaced meanwhile must not end up under the name of the old one.
    [ "$(aot_server_path)" != "$aot_server_cache" ] || mv "$1.new" "$1"
  fi
  rm -f "$1.new"
  aot_attempt=
}

aot_list_command_classes() {
  aot_java -XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList="$aot_temp/classes" -Dlake.home="$aot_temp" \
    datapunk.lake.app.CommandTraining "$aot_temp"
}

aot_list_server_classes() { sed '$d' "$aot_temp/loaded" >"$aot_temp/classes"; } # the last line may be incomplete

aot_create_missing() {
  aot_attempt=
  aot_step sleep "$aot_commands_delay"
  aot_create "$aot_commands_cache" aot_list_command_classes
  [ ! -e "$aot_server_cache.tried" ] || return 0
  aot_step sleep "$aot_delay"
  aot_create "$aot_server_cache" aot_list_server_classes
}

aot_exec() { # aot_exec CACHE JAVA ARGUMENT…: returns only if there is no such cache
  # The cache is code, so it must belong to this user. Java ignores a damaged one.
  [ -n "$(find "$1" -type f -user "$(id -u)" 2>/dev/null)" ] || return 0
  cache=$1 java=$2
  shift 2
  exec "$java" -XX:AOTCache="$cache" -XX:+VerifySharedSpaces -Xlog:aot=off -Xlog:cds=off "$@"
}

exec_command_with_aot() { # exec_command_with_aot JAVA ARGUMENT…
  aot_is_off || aot_exec "$(aot_commands_path)" "$@"
  exec "$@"
}

exec_server_with_aot() { # chooses the cache at every restart, because the jar may have changed
  aot_exec "$(aot_server_path)" "$@"
  java=$1
  shift
  [ ! -d "$aot_temp" ] || set -- -XX:DumpLoadedClassList="$aot_temp/loaded" "$@"
  exec "$java" "$@"
}

serve_with_aot() { # serve_with_aot JAVA ARGUMENT…: returns how the server ended
  if aot_is_off; then
    serve "$@"
    return
  fi
  aot_server_cache=$(aot_server_path)
  aot_commands_cache=$(aot_commands_path)
  aot_temp= # exists as long as the background job runs
  if { [ ! -e "$aot_server_cache.tried" ] || [ ! -e "$aot_commands_cache.tried" ]; } \
    && aot_temp=$(mktemp -d 2>/dev/null); then
    { aot_create_missing || true; rm -rf "$aot_temp"; } </dev/null >/dev/null 2>&1 &
    aot_job=$!
  fi
  ended=0
  serve exec_server_with_aot "$@" || ended=$?
  if [ -d "$aot_temp" ]; then
    kill "$aot_job" 2>/dev/null || true
    wait "$aot_job" 2>/dev/null || true
    rm -rf "$aot_temp"
  fi
  return "$ended"
}
