# shellcheck shell=sh disable=SC2154
# Runs Maven's tests, repeats failed classes and sums up; sourced by test.sh, whose functions and variables it uses.

test_log=target/test.log
already_built="-Dmaven.main.skip -Dmaven.resources.skip -Dmaven.compiler.useIncrementalCompilation=false
  -Dlicences.skip -Dlicense.skipAddThirdParty"

clear_results() {
  rm -rf modules/*/target/surefire-reports modules/*/target/retry-reports target/retry.log
}

run_maven() { # shows a line for each test class; the rest is in the log
  maven -T 2 --fail-at-end -Dmaven.test.failure.ignore=true -Dsurefire.failIfNoSpecifiedTests=false "$@" 2>&1 \
    | tee "$test_log" \
    | sed -un -e 's/^\[INFO\] Tests run.* elapsed: \(.*\) s -- in datapunk\.lake\./  \1 s /p' \
      -e 's/^\[ERROR\] Tests run.* elapsed: \(.*\) s <<<.* in datapunk\.lake\./! \1 s /p' \
      -e 's/^\[ERROR\] \(COMPILATION ERROR\).*/! \1/p'
}

run_report() { # run_report CLASS [ARGUMENT…]: from its source, so that it works when nothing compiles
  source=$home/modules/testkit/src/main/java/datapunk/lake/testkit/report/$1.java
  shift
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$source" . "$@"
}

any_test_failed() {
  grep -q '^\[ERROR\] Tests run' "$test_log"
}

retry_failed() ( # retry_failed [MAVEN_ARGUMENT…]: runs each class that RetrySelection allows in a new JVM
  [ -z "$strict" ] && any_test_failed && run_report RetrySelection && [ -s target/retry.txt ] || return 0
  classes=$(sed -e 's,.*/src/test/java/,,' -e 's/\.java$//' target/retry.txt | tr / . | paste -sd, -)
  say "running once more: $classes"
  test_log=target/retry.log
  # shellcheck disable=SC2086
  run_maven "$@" $already_built -Dweb.skip=true -DreuseForks=false -Dlake.test.reports=retry-reports \
    -pl "$(cut -d/ -f1,2 target/retry.txt | sort -u | paste -sd, -)" -am "-Dtest=$classes" test
)

summarise() { # summarise [OTHER_FAILURE…]: prints the summary, and fails if anything has failed
  result=0
  rm -f target/test-summary.txt
  run_report TestSummary "$@" || result=$?
  cat target/test-summary.txt
  return "$result"
}
