# What ./lake test does; read by ./lake, whose functions and variables it uses.

usage() {
  cat <<'EOF'
Usage: ./lake test [FEATURE]... [OPTION]...
Run the quick tests: the checks of documentation, style and sizes, all unit and property tests, the tests of the
web interface, one system test for each feature, and the test that accounts are isolated.

  FEATURE         Only run the system tests of this feature. The name of its page in the manual also works.
  --rest          Run what the quick tests leave out: the other integration tests, NullAway and the linters.
  --full          Run the quick tests and the rest, as CI does.
  --all           Also run the tests tagged "slow". Some of them need micromamba. Implies --full and --strict.
  --strict        Never repeat a failed class.
  --fast          Only run tests that need no server, browser or network. Skips the static checks.
  --changed       Only test modules that differ from upstream, and the modules that depend on them. Implies --full.
  --lint          Only run the linters, NullAway and the checks of formatting, documentation, style and sizes.
  --coverage      Write a JaCoCo report to target/coverage/index.html. Can be combined with the options above.
  -Dtest=A,B      Only run these classes, even if they are slow. Also takes Class#method and patterns such as '*PageIT'.
                  Compiles only changed files and their direct users, and skips the static checks.
  --rebuild       Compile everything again first.

If at most two classes fail, those that end in IT and are not tagged "integrity" run once more, each in a new JVM.
One that then passes is listed as intermittent, and does not fail the run.

Other arguments are passed to Maven.
Test classes that need a server, a browser or the network end in IT. --fast runs those that end in Test or Properties.
On a slow machine, multiply all time limits: LAKE_TEST_TIMEOUT_FACTOR=3 ./lake test
The full Maven output is in target/test.log.

Features:
EOF
  show_features
}

changed_modules() { # those with a file that differs from upstream; a file outside the modules counts for what reads it
  base=$(git merge-base HEAD '@{upstream}' 2>/dev/null || git merge-base HEAD origin/HEAD 2>/dev/null \
    || git merge-base HEAD main 2>/dev/null) || die "--changed needs Git and an upstream or main branch to compare with"
  { git diff --name-only "$base" && git ls-files --others --exclude-standard; } | while IFS=/ read -r top module _; do
    case "$top" in
      modules) echo "$module" ;;
      webroot) echo web ;;
      pom.xml) ls modules ;;
      *) echo app ;; # it checks documents and settings
    esac
  done | sort -u
}

with_users() { # the modules given, and those whose pom names one of them, and so on
  before=
  while [ "$*" != "$before" ]; do
    before=$*
    # shellcheck disable=SC2046
    set -- $({
      printf '%s\n' "$@"
      for module in "$@"; do
        grep -l "<artifactId>lake-$module</artifactId>" modules/*/pom.xml | cut -d/ -f2
      done
    } | sort -u)
  done
  echo "$*"
}

use_newer_postgres() { # for the tests of a newer pg_restore and of db upgrade, which are skipped without it
  [ -z "${LAKE_TEST_NEWER_PG_BIN:-}" ] || return 0
  have micromamba || { say "micromamba is missing, so the tests with PostgreSQL 18 are skipped" && return 0; }
  [ -f target/postgresql-18/share/extension/postgis.control ] \
    || micromamba create -q -y -p "$home/target/postgresql-18" -c conda-forge postgresql=18 postgis >&2
  export LAKE_TEST_NEWER_PG_BIN="$home/target/postgresql-18/bin"
}

use_newer_pgbackrest() { # Debian 13's, unpacked, because that of Debian 12 cannot archive PostgreSQL 18
  [ -z "${LAKE_TEST_NEWER_PGBACKREST_BIN:-}" ] || return 0
  have apt-get || { say "apt-get is missing, so the test of db upgrade with an archive is skipped" && return 0; }
  [ -x target/pgbackrest/usr/bin/pgbackrest ] || (
    refresh
    mkdir -p target/pgbackrest/lists/partial && cd target/pgbackrest
    # shellcheck disable=SC2016
    apt-get indextargets --format 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(REPO_URI) trixie main' \
      'Label: Debian' | head -n 1 >sources.list
    set -- -q -o "Dir::Etc::sourcelist=$PWD/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$PWD/lists" \
      -o "Dir::Cache=$PWD"
    apt-get "$@" update >&2 && apt-get "$@" download pgbackrest >&2 && dpkg -x pgbackrest_*.deb .
  )
  export LAKE_TEST_NEWER_PGBACKREST_BIN="$home/target/pgbackrest/usr/bin"
}

use_seaweedfs() { # for the tests of object storage, which are skipped without it
  [ -z "${LAKE_TEST_SEAWEEDFS:-}" ] || return 0
  have micromamba || { say "micromamba is missing, so the tests with SeaweedFS are skipped" && return 0; }
  [ -x target/seaweedfs/bin/weed ] || micromamba create -q -y -p "$home/target/seaweedfs" -c conda-forge seaweedfs >&2
  export LAKE_TEST_SEAWEEDFS="$home/target/seaweedfs/bin/weed"
}

use_ntfy() { # for the test of alerts by ntfy, which is skipped without it
  [ -z "${LAKE_TEST_NTFY:-}" ] || return 0
  have micromamba || { say "micromamba is missing, so the test with ntfy is skipped" && return 0; }
  [ -x target/ntfy/bin/ntfy ] || micromamba create -q -y -p "$home/target/ntfy" -c conda-forge ntfy >&2
  export LAKE_TEST_NTFY="$home/target/ntfy/bin/ntfy"
}

use_export_readers() { # for the test of exports with GDAL and DuckDB, which is skipped without them
  [ -z "${LAKE_TEST_EXPORT_READERS:-}" ] || return 0
  have micromamba || { say "micromamba is missing, so the test of exports with GDAL and DuckDB is skipped" && return 0; }
  [ -x target/export-readers/bin/duckdb ] \
    || micromamba create -q -y -p "$home/target/export-readers" -c conda-forge libgdal-arrow-parquet duckdb-cli >&2
  export LAKE_TEST_EXPORT_READERS="$home/target/export-readers"
}

use_llama_cpp() { # for the test of questions with a real language model, which is skipped without it
  [ -z "${LAKE_TEST_LLAMA_CPP:-}" ] || return 0
  have micromamba || { say "micromamba is missing, so the test with llama.cpp is skipped" && return 0; }
  [ -x target/llama-cpp/bin/llama-server ] \
    || micromamba create -q -y -p "$home/target/llama-cpp" -c conda-forge 'llama.cpp=*=cpu*' gguf >&2
  [ -f target/llama-cpp/model.gguf ] || (
    mkdir -p target/llama-cpp/download && cd target/llama-cpp
    for file in config.json tokenizer.json tokenizer_config.json model.safetensors; do
      curl -fsSL -o "download/$file" "${HF_ENDPOINT:-https://huggingface.co}/HuggingFaceTB/SmolLM2-135M-Instruct/resolve/main/$file"
    done
    bin/python "$home/modules/acceptance/src/test/resources/datapunk/lake/acceptance/ask/smollm_to_gguf.py" download download/f16.gguf
    bin/llama-quantize download/f16.gguf download/q8.gguf Q8_0 >quantize.log 2>&1
    mv download/q8.gguf model.gguf && rm -r download
  )
  export LAKE_TEST_LLAMA_CPP="$home/target/llama-cpp"
}

use_prometheus() { # for the tests of the dashboard and the rules; unpacked, because installing it starts a service
  [ -z "${LAKE_TEST_PROMETHEUS_BIN:-}" ] || return 0
  have apt-get || { say "apt-get is missing, so the tests with Prometheus are skipped" && return 0; }
  [ -x target/prometheus/usr/bin/promtool ] \
    || (mkdir -p target/prometheus && cd target/prometheus && apt-get -q download prometheus >&2 && dpkg -x prometheus_*.deb .)
  export LAKE_TEST_PROMETHEUS_BIN="$home/target/prometheus/usr/bin"
}

use_release() { # for the tests of the archive and of the Compose file, which are skipped without them
  LAKE_TEST_RELEASE=$(sh "$home/lake" release)
  export LAKE_TEST_RELEASE
  have micromamba || { say "micromamba is missing, so the test of the Compose file is skipped" && return 0; }
  [ -d target/compose ] || micromamba create -q -y -p "$home/target/compose" -c conda-forge docker-compose >&2
  LAKE_TEST_COMPOSE=$(find "$home/target/compose" -type f -name docker-compose | head -n 1)
  export LAKE_TEST_COMPOSE
}

use_images() { # for the tests of the image, which are skipped without it
  if can_install && [ "$(uname -m)" = x86_64 ] && unshare --mount --pid --net --fork true 2>/dev/null; then
    have debootstrap || want debootstrap
    have ip || want iproute2
    install
    export LAKE_TEST_IMAGES="${LAKE_TEST_IMAGES:-$home/target/images}"
  else
    say "the tests of the image are skipped, because they need root, apt-get and namespaces on x86-64"
  fi
}

use_jacoco() {
  jacoco=$home/target/jacoco
  rm -rf "$jacoco" target/coverage
  for tool in agent:runtime cli:nodeps; do
    maven -q -N dependency:copy -DoutputDirectory="$jacoco" "-Dartifact=org.jacoco:org.jacoco.${tool%:*}:0.8.16:jar:${tool#*:}"
    mv "$jacoco"/org.jacoco.*.jar "$jacoco/${tool%:*}.jar"
  done
}

report_coverage() {
  mkdir -p target/coverage
  set --
  for classes in modules/*/target/classes/datapunk; do # -Dtest does not build every module
    set -- "$@" --classfiles "$classes" --sourcefiles "${classes%%/target/*}/src/main/java"
  done
  "$JAVA_HOME/bin/java" -jar "$jacoco/cli.jar" report "$jacoco/all.exec" "$@" --quiet --name "Datapunk Lake" \
    --html target/coverage --csv target/coverage/jacoco.csv
  say "coverage report: $home/target/coverage/index.html"
}

share_postgres() { # among all test classes. If this run is killed, the next one finds by the name that nobody needs it.
  LAKE_TEST_HOME=$(mktemp -d "/tmp/lake-test-$$-XXXXXX")
  export LAKE_TEST_HOME
}

classpaths="dependency:build-classpath -Dmdep.outputFile=target/test.classpath" # for the linters
lint_failed="linters: see target/lint.log, or run them alone with: ./lake test --lint"

run_lint() {
  sh webroot/build.sh packages
  # shellcheck disable=SC2086
  run_maven -Dweb.skip=true -Dtest=$checks test $classpaths
  grep -q 'BUILD SUCCESS' target/test.log || return 0
  say "running the linters"
  sh tools/lint/lint.sh >target/lint.log 2>&1 || unlinted=$lint_failed
  cat target/lint.log >&2
}

build_and_check() { # build_and_check MAVEN_ARGUMENT…: builds everything, and fails if no further test should run
  touch target/test-started # for selection.sh
  sh webroot/build.sh packages || exit
  run_maven -Dweb.skipTests "-Dtest=$checks" "$@"
  grep -q 'BUILD SUCCESS' target/test.log || return 1
  any_test_failed || return 0
  unlinted="the other tests did not run, because a check of documentation, style or sizes failed"
  return 1
}

run_tier() { # run_tier [MAVEN_ARGUMENT…]
  # shellcheck disable=SC2086
  run_maven $already_built "-Dtest=$(select_tier "$tier" "$folders" "$repeated")" "$@" test
  retry_failed "$@"
}

run_quick() { # None of these tests needs the jar, so it is not packed.
  build_and_check "$@" test || return 0
  run_tier "$@"
}

run_with_linters() { # builds everything first, so that the linters can use the time in which tests wait
  unchecked=
  [ "$tier" = full ] || { unchecked=-DskipTests && set -- -Dweb.skipTests "$@"; }
  # shellcheck disable=SC2086
  build_and_check "$@" $unchecked test || return 0
  # Compiling against jars would count as a change, and repeat all that the quick run has compiled.
  # shellcheck disable=SC2086
  run_maven $already_built "$@" -DskipTests package $classpaths
  grep -q 'BUILD SUCCESS' target/test.log || return 0
  # A pipeline, not a background job, so that Ctrl-C stops both.
  { nice -n 19 sh tools/lint/lint.sh >target/lint.log 2>&1 && : >"$LAKE_TEST_HOME/linted"; } | {
    run_tier "$@"
    say "waiting for the linters"
  }
  cat target/lint.log >&2
  [ -f "$LAKE_TEST_HOME/linted" ] || unlinted=$lint_failed
}

choose_tier() { # choose_tier rest|full
  [ "${tier:-$1}" = "$1" ] || die "--full includes --rest; choose one of them"
  tier=$1
}

cd "$home"
# shellcheck source=/dev/null
. modules/testkit/tiers.sh
tier=
features=
previous=
fast=
all=
strict=
lint_only=
coverage=
changed=
selection=
rebuild=
for word in "$@"; do
  shift
  case "$word" in
    --help | -h) usage && exit ;;
    --rest | --full) choose_tier "${word#--}" ;;
    --fast) fast=yes ;;
    --lint) lint_only=yes ;;
    --strict) strict=yes ;;
    --all) all=yes strict=yes && set -- "$@" -Dlake.test.excluded=none ;;
    --changed) changed=yes ;;
    --coverage) coverage=yes ;;
    --rebuild) rebuild=yes ;;
    -Dtest | -Dtest=) die "-Dtest needs the name of a test class, as in -Dtest=ArcTest" ;;
    -Dtest=*) selection=${selection:+$selection,}${word#*=} ;;
    -* | *:* | clean | validate | compile | test-compile | test | package | verify) set -- "$@" "$word" ;;
    *)
      case "$previous" in # Maven's options that take a value
        -[DPTfst] | -pl | -rf | -gs | --projects | --threads | --settings | --define | --activate-profiles) set -- "$@" "$word" ;;
        *) features="${features:+$features,}datapunk/lake/acceptance/$(find_feature "$word")/*" ;;
      esac
      ;;
  esac
  previous=$word
done
[ -z "$tier" ] || [ -z "$features$selection$fast$lint_only" ] \
  || die "--$tier cannot be combined with a feature, -Dtest, --fast or --lint"
[ -z "$features" ] || [ -z "$fast$lint_only$changed" ] || die "a feature cannot be combined with --fast, --lint or --changed"
[ -n "$tier" ] || [ -z "$all$changed" ] || tier=full
[ -n "$tier$features$selection$fast$lint_only" ] || tier=quick
excluded=none # the tag that a feature or -Dtest leaves out
[ -n "$all$selection" ] || excluded=slow
selection=$selection${selection:+${features:+,}}$features
[ -z "$lint_only" ] || fast=
export LAKE_TEST_TIMEOUT_FACTOR="${LAKE_TEST_TIMEOUT_FACTOR:-1}"
case "$LAKE_TEST_TIMEOUT_FACTOR" in
  [1-9] | [1-9][0-9] | [1-9][0-9][0-9]) set -- "$@" "-Dlake.timeoutFactor=$LAKE_TEST_TIMEOUT_FACTOR" ;;
  *) die "LAKE_TEST_TIMEOUT_FACTOR must be a whole number from 1 to 999, not $LAKE_TEST_TIMEOUT_FACTOR" ;;
esac
# shellcheck source=/dev/null
. modules/testkit/results.sh
if [ -n "$selection" ]; then
  # shellcheck source=/dev/null
  . modules/testkit/selection.sh
  # shellcheck disable=SC2034 # selection.sh reads it.
  selected=$(find_selected)
elif [ -n "$changed" ]; then
  # shellcheck disable=SC2046
  changed=$(with_users $(changed_modules))
  [ -n "$changed" ] || { say "nothing has changed" && exit; }
  say "testing changed modules and their dependents: $changed"
fi
[ -n "$fast" ] || want_servers # the check of the schema page needs PostgreSQL
if [ -n "$lint_only" ]; then
  have shellcheck || want shellcheck
elif [ -z "$fast" ]; then
  want_quick_programs
  [ "$tier" = quick ] || want_other_programs
fi
# A quick test that was skipped for lack of one of these programs must not be lost, so it runs again with the rest.
repeated=
[ "$tier" != rest ] || [ -z "$missing" ] || repeated=$(list_skipping_classes)
[ -z "$all" ] || have gpsbabel || want gpsbabel
use_build_tools
[ -z "$rebuild" ] || rm -rf modules/*/target/*classes
clear_results
[ -z "$all" ] || { use_newer_postgres; use_newer_pgbackrest; use_seaweedfs; use_ntfy; use_prometheus; use_export_readers; }
if [ -n "$all" ] && { [ -z "$selection" ] || selected_uses LAKE_TEST_RELEASE; }; then use_release; use_images; fi
if [ -n "$all" ] && { [ -z "$selection" ] || selected_uses LlamaServer; }; then use_llama_cpp; fi
[ -z "$coverage" ] || { use_jacoco; set -- "$@" "-Dlake.test.args=-javaagent:$jacoco/agent.jar=destfile=$jacoco/all.exec,includes=datapunk.*"; }

folders=datapunk/lake
# shellcheck disable=SC2086
[ -z "$changed" ] || folders=$(printf 'datapunk/lake/%s ' $changed)
[ -z "$fast" ] || export LAKE_TEST_DATABASE=none LAKE_TEST_REDIS=none
unlinted=
unmatched=
started=$(date +%s)
say "building and testing; the full output is in target/test.log"
share_postgres
if [ -n "$lint_only" ]; then
  run_lint
elif [ -n "$selection" ]; then
  run_selected "$@"
  retry_failed "-Dlake.test.excluded=$excluded" "$@"
  unmatched=$(unmatched_selectors)
elif [ -n "$fast" ]; then
  run_maven -Dweb.skip=true "-Dtest=$(patterns "$folders" 'Test Properties')" "$@" test
elif [ "$tier" = quick ]; then
  run_quick "$@"
else
  run_with_linters "$@"
fi
rm -rf "$LAKE_TEST_HOME"
[ -z "$coverage" ] || report_coverage
status=0
summarise ${unlinted:+"$unlinted"} ${unmatched:+"no test matches:$unmatched"} || status=$?
seconds=$(($(date +%s) - started))
{
  echo "Building and testing took $((seconds / 60)) min $((seconds % 60)) s."
  [ "$tier" != quick ] || explain_quick_tier
} | tee -a target/test-summary.txt
exit "$status"
