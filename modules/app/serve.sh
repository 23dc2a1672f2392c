# Runs a process of the lake and starts it again when it crashes; read by ./lake, whose functions it uses.

data=${data:-$LAKE_DATA}
self=${self:-./lake}
most_crashes=5
within_seconds=600

registered() { # whether the process with this id was serving and had not begun to stop: then its file is still there
  grep -qsx "pid=$1" "$data"/run/*.properties
}

registrations() { cksum "$data"/run/*.properties 2>/dev/null || true; }

restart_failed() { # whether a start after a crash has failed; one that succeeds removes the crashed process's file
  case "$code" in 0 | 129 | 130 | 143) return 1 ;; esac
  [ -n "$crashed" ] && registered "$crashed"
}

reason() { # what the exit code of a crash says
  case "$1" in
    3) echo "it ran out of memory" ;; # -XX:+ExitOnOutOfMemoryError
    137) echo "it was killed, perhaps because the machine ran out of memory" ;;
    *) echo "Java exited with code $1" ;;
  esac
}

pass_on() { # a signal to the lake: pass_on EXIT_CODE
  stopped=$1
  [ -z "$process" ] || kill "$process" 2>/dev/null || true
}

run_once() { # runs a command to its end, whatever signals arrive meanwhile, and leaves its exit code in $code
  "$@" <&0 &
  process=$!
  [ -z "$stopped" ] || kill "$process" 2>/dev/null || true
  code=0
  wait "$process" || code=$?
  while kill -0 "$process" 2>/dev/null; do # a signal has ended the wait
    code=0
    wait "$process" || code=$?
  done
}

serve() { # serve COMMAND…: returns how it ended
  stopped=
  process=
  crashes=
  crashed=
  trap 'pass_on 129' HUP
  trap 'pass_on 130' INT
  trap 'pass_on 143' TERM
  while :; do
    earlier=$(registrations) # In a restarted container, an old file often has the id of the new process.
    run_once "$@"
    [ -z "$stopped" ] || return "$stopped"
    if registered "$process" && [ "$(registrations)" != "$earlier" ]; then
      crashed=$process
    else
      restart_failed || return "$code"
    fi
    now=$(date +%s)
    recent=$now
    count=1
    for time in $crashes; do
      [ "$time" -gt $((now - within_seconds)) ] || continue
      recent="$recent $time"
      count=$((count + 1))
    done
    crashes=$recent
    if [ "$count" -ge "$most_crashes" ]; then
      say "the server crashed $count times within $((within_seconds / 60)) minutes and will not be restarted." \
        "Last crash: $(reason "$code"). See $data/logs/lake.0.log for details." \
        "To give it more memory, set LAKE_HEAP=512m. To stop its database, run: $self stop"
      return "$code"
    fi
    say "the server crashed: $(reason "$code"). Restarting it. To stop it, run: $self stop"
    for word in "$@"; do # a new token was made by the first start
      shift
      [ "$word" = --new-token ] || set -- "$@" "$word"
    done
  done
}
