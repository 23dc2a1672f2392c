# shellcheck shell=sh disable=SC2154
# The part of ./lake that only a source checkout has. Runs a developer command, or builds the jar and returns.

developer_help() {
  cat <<'EOF'

Commands in a source checkout:
  build    Build the jar. Other commands do this when a source file is newer.
  test     Run the tests and linters.
  dev      Run with sample data, and reload when a source file changes.
  docs     Build or check the generated documentation and diagrams.
  bench    Run benchmarks.
  gen      Generate the skeleton of a file reader.
  release  Build the release archive.
EOF
}

want_build_tools() {
  want_java jdk
  have mvn || want maven
  if ! have node || ! have npm; then want nodejs npm; fi
}

want_servers() { # for tests and benchmarks, which start before there is a jar to ask
  have apt-get || return 0
  [ -n "${LAKE_PG_BIN:-}" ] || debian_has_postgis || want_postgis
  if can_install && ! have redis-server && ! have valkey-server; then want redis-server; fi
}

want_browser() {
  have chromium || [ -n "${LAKE_CHROMIUM:-}" ] || want chromium
}

want_headless_browser() { # needs half the CPU time of the full Chromium, which is the fallback
  if have chromium-headless-shell || [ -n "${LAKE_CHROMIUM:-}" ]; then return 0; fi
  refresh
  if can_install && apt-get install --simulate chromium-headless-shell >/dev/null 2>&1; then
    want chromium-headless-shell
  else
    want_browser
  fi
}

use_node() { # Debian's Node.js is older, but can download the right one
  [ "$(node --version 2>/dev/null | sed 's/^v\([0-9]*\).*/\1/')" -lt 26 ] || return 0
  tools=$home/target/node-26
  [ -x "$tools/node_modules/node/bin/node" ] || {
    say "the installed Node.js is older than 26; downloading that version with npm"
    npm install --silent --no-audit --no-fund --prefix "$tools" node@26 >&2 || die "npm could not download Node.js 26"
  }
  PATH=$tools/node_modules/node/bin:$PATH
  export PATH
}

use_maven() { # so can Debian's Maven
  case "$(mvn -B --version 2>/dev/null)" in *"Apache Maven 3."[0-9].*) ;; *) return 0 ;; esac
  release=3.10.3
  [ -f "$home/target/apache-maven-$release/.finished" ] || {
    say "the installed Maven is older than 3.10; downloading Maven $release"
    (cd "$home/target" && maven -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack -Dmdep.overWriteReleases \
      -Dartifact="org.apache.maven:apache-maven:$release:tar.gz:bin" -DoutputDirectory=. -DmarkersDirectory=.) >&2 \
      || die "Maven could not download Maven $release"
    touch "$home/target/apache-maven-$release/.finished"
  }
  PATH=$home/target/apache-maven-$release/bin:$PATH
  export PATH
}

use_build_tools() { # installs them, and everything else that is wanted
  want_build_tools
  install
  use_java
  use_node
  mkdir -p "$home/target"
  # Without these options, Maven's own libraries print warnings on Java 25.
  MAVEN_OPTS="-Djansi.noreset=true --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}"
  # Most of Maven's work is over before the optimising compiler would pay. Java refuses a second collector.
  case "$MAVEN_OPTS ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in *-XX:+Use*GC*) ;; *) MAVEN_OPTS="-XX:+UseSerialGC $MAVEN_OPTS" ;; esac
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:MetaspaceSize=200m -XX:InitialRAMPercentage=4 \
-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages $MAVEN_OPTS"
  use_maven
}

maven() {
  mvn -B -ntp -Dstyle.color=never "$@"
}

build_threads=3

package() { # package MODULE [MAVEN_ARGUMENT…]: builds a module and its dependencies, with progress
  module=$1
  shift
  log=$home/target/build.log
  begun=$(date +%s)
  (cd "$home" && exec mvn -B -ntp -T "$build_threads" -Dstyle.color=never -DskipTests -Dmaven.test.skip -pl "$module" -am package "$@" \
    >"$log" 2>&1) &
  maven=$!
  trap 'kill "$maven" 2>/dev/null; exit 130' INT TERM
  while kill -0 "$maven" 2>/dev/null; do
    if [ -t 2 ]; then
      step=$(sed -n 's/^\[INFO\] Building .*\[\([0-9]*\)\/\([0-9]*\)\]$/\1 of \2/p' "$log" 2>/dev/null | tail -n 1)
      printf '\033[Klake: module %s, %s s\r' "${step:-1}" "$(($(date +%s) - begun))" >&2
    fi
    sleep 1
  done
  [ ! -t 2 ] || printf '\r\033[K' >&2
  trap - INT TERM
  wait "$maven" || {
    # Maven's threads can fail if they wait too long for each other's downloads (MNG-7868).
    if [ "$build_threads" != 1 ] && grep -q '^\[ERROR\].*Could not acquire.* lock' "$log"; then
      say "parallel downloads blocked each other; continuing with one thread"
      build_threads=1
      package "$module" "$@"
      return
    fi
    grep '^\[ERROR\]' "$log" | head -n 20 >&2
    die "the build failed. The full output is in $log"
  }
}

find_changed() { # find_changed FILE PATH…: prints a source file under the paths that is newer than the file
  since=$1
  shift
  LC_ALL=C find "$@" \( -name target -o -name node_modules -o -name dist -o -name test \) -prune \
    -o -type f ! -name '*.md' -newer "$since" -print -quit 2>/dev/null || true
}

changed_since() { [ -n "$(find_changed "$@")" ]; }

# Every command waits for this, so two processes each search about half of the files.
up_to_date() { # up_to_date FILE: whether it exists, and no source file is newer
  [ -f "$1" ] && [ -z "$(
    find_changed "$1" "$home/pom.xml" "$home"/modules/[a-r]* &
    find_changed "$1" "$home/webroot" "$home"/modules/[!a-r]*
  )" ]
}

built() { up_to_date "$jar"; }

# A build that was killed may leave half a file, and another Maven run may leave out the web interface or the licences.
# The launcher therefore marks what it has finished, and a file that is newer than its mark is not reused.
mark_finished() { touch "$1" "$1.finished"; }
reusable() { up_to_date "$1" && [ -f "$1.finished" ] && ! changed_since "$1.finished" "$1"; }

# shellcheck disable=SC2120
build() { # build [MAVEN_ARGUMENT…]
  say "building the jar (the first build takes a few minutes)"
  # A running server keeps reading the old file.
  [ ! -f "$jar" ] || { cp -p "$jar" "$jar.new" && mv "$jar.new" "$jar"; }
  # Maven waits for this job when it needs the web interface, and repeats it and reports the error if it has failed.
  sh "$home/webroot/build.sh" build >/dev/null 2>&1 &
  export LAKE_PAGE_JOB=$!
  package modules/app "$@"
  unset LAKE_PAGE_JOB
  mark_finished "$jar"
  say "built in $(($(date +%s) - begun)) s"
}

has_other_postgres() { # than Debian's
  case "$(readlink -f "$(command -v postgres)")" in "" | /usr/lib/postgresql/*) [ -d /usr/local/pgsql ] ;; esac
}

# Only the jar reads the settings exactly, so a server that may be external or installed elsewhere is left to install_servers.
install_before_jar() {
  debian_has_postgis || may_be_set "${LAKE_DATABASE_URL:-}${LAKE_PG_BIN:-}" lake.database.url || has_other_postgres || want_postgis
  have redis-server || have valkey-server || may_be_set "${LAKE_REDIS_URL:-}" lake.redis.url || want redis-server
  want_decoders
  install
}

ensure_jar() { # ensure_jar [ARGUMENT…]: installs the servers of that command during the build
  if built; then
    ensure_java jdk
  else
    use_build_tools
    installer=
    if can_install && needs_servers "$@"; then
      install_before_jar &
      installer=$!
      renice -n 19 -p $! >/dev/null 2>&1 || true # Packing the jar leaves it a core later.
    fi
    # After a failed or interrupted build, a second start must not find apt or npm still running.
    trap '! kill -0 "$installer" 2>/dev/null || say "waiting for the installation of packages to finish"; wait' EXIT
    build
    wait
    trap - EXIT
  fi
}

script=
case "$* " in
  "--help ") cat "$lib/help.txt" && developer_help; exit ;; # needs neither Java nor a build
  "help build " | "build --help " | "build -h ") developer_help; exit ;;
  "help test " | "help dev " | "help docs " | "help bench " | "help gen " | "help release ") exec sh "$0" "$2" --help ;;
  "build "*)
    ensure_jar
    exit
    ;;
  "test "*) script=modules/testkit/test.sh ;;
  "bench "*) script=modules/bench/bench.sh ;;
  "dev "*) script=tools/dev/dev.sh ;;
  "docs "*) script=tools/docs/docs.sh ;;
  "release "*) script=tools/release/archive.sh ;;
  "gen reader "* | "gen --help ") script=tools/reader/new.sh && { [ "$2" = --help ] || shift; } ;;
  "gen "*) say "usage: $self gen reader NAME" && exit 2 ;;
  "service run ") # nothing is installed or built at boot
    [ -f "$jar" ] || die "the jar has not been built yet. Run: $self build"
    use_java
    ;;
  "stop "* | "service status "* | "service uninstall "*) # an outdated jar can do these too
    if [ -f "$jar" ]; then use_java; else ensure_jar; fi
    ;;
  *) ensure_jar "$@" ;;
esac
if [ -n "$script" ]; then
  shift
  # shellcheck source=/dev/null
  . "$home/$script"
  exit
fi
