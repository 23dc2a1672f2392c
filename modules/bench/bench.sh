# shellcheck shell=sh disable=SC2154
# ./lake bench; sourced by the launcher, whose functions and variables it uses.

want_servers
case ${1:-} in
  web | warming | heavy) want_browser ;;
  media | photo-search) have vipsthumbnail || want libvips-tools ;;
  sync) [ -x /usr/lib/dovecot/imap ] || want dovecot-imapd ;;
  documents) have pdftotext || want poppler-utils ;;
  mail) have notmuch || want notmuch ;;
  backup) have restic || want restic ;;
esac
use_build_tools
case ${1:-} in web | warming | heavy) sh "$home/webroot/build.sh" packages ;; esac
built || build
if ! reusable "$home/modules/bench/target/bench.jar"; then
  say "building the benchmarks"
  package modules/bench
  mark_finished "$home/modules/bench/target/bench.jar"
fi
traces=$home/modules/bench/target/traces/simulator.jar # contains public traces for eviction policies
case " $* " in
  *" --quick "*) ;;
  " cache "*)
    if [ ! -f "$traces" ]; then
      say "downloading public traces (96 MB, once)"
      (cd "$home" && maven -q -Ptraces -pl modules/bench dependency:copy@traces >"$home/target/traces.log" 2>&1) \
        || say "the traces could not be downloaded; only synthetic traces are replayed"
    fi
    ;;
esac
exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xmx768m --enable-native-access=ALL-UNNAMED \
  -Dlake.corpus="$home/target/mail-corpus" -Dlake.collection="$(dirname "$home")/shared/cases/relevance" \
  -Dlake.jar="$jar" -Dlake.flags="$(flags)" -Dlake.traces="$traces" -Dlake.webroot="$home/webroot" \
  -Dlake.downloads="$home/target/downloads" -Dlake.launcher="$home/lake" \
  -cp "$home/modules/bench/target/bench.jar:$jar" datapunk.lake.bench.Main "$@"
