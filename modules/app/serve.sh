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

set_aside() { cksum "$data"/tmp/crashes/*.set-aside 2>/dev/null || true; } # the items that have crashed the lake

announce() { # lets the command stop find this launcher while no server answers; only the server creates the folder
  [ -r "/proc/$$/stat" ] && [ -d "$data/run" ] || return 0
  {
    echo "start=$(sed 's/.*) //' "/proc/$$/stat" | cut -d' ' -f20)"
    for note in "$data"/run/*.properties; do
      ! grep -qsx "pid=${crashed:-none}" "$note" || grep '^port=' "$note"
    done
  } 2>/dev/null >"$data/run/$$.new" || return 0
  mv "$data/run/$$.new" "$data/run/$$.starter" || true
}

withdraw() { rm -f "$data/run/$$.starter" 2>/dev/null || true; }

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
  while [ ! -d "$data/run" ] && [ -z "$stopped" ] && kill -0 "$process" 2>/dev/null; do sleep 1 || true; done
  [ -e "$data/run/$$.starter" ] || announce
  code=0
  wait "$process" || code=$?
  while kill -0 "$process" 2>/dev/null; do # a signal has ended the wait
    code=0
    wait "$process" || code=$?
  done
}

serve() { # serve COMMAND…: returns how it ended
  served=0
  run_until_stopped "$@" || served=$?
  withdraw
  return "$served"
}

run_until_stopped() {
  stopped=
  process=
  crashes=
  crashed=
  trap 'pass_on 129' HUP
  trap 'pass_on 130' INT
  trap 'pass_on 143' TERM
  while :; do
    earlier=$(registrations) # In a restarted container, an old file often has the id of the new process.
    known=$(set_aside)
    announce
    run_once "$@"
    [ -z "$stopped" ] || return "$stopped"
    if registered "$process" && [ "$(registrations)" != "$earlier" ]; then
      crashed=$process
    else
      restart_failed || return "$code"
    fi
    [ "$(set_aside)" = "$known" ] || crashes= # Their cause has been removed.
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
