# shellcheck shell=sh disable=SC2154
# Which classes each tier of ./lake test runs, and what it installs; sourced by test.sh, whose functions and variables
# it uses.
#
# The quick tier has the early checks, all classes that end in Test or Properties, and those tagged "smoke". The rest is
# its complement: all that end in IT or Golden, less the early checks and the smoke classes. A new class is therefore in
# exactly one tier without being listed anywhere. TiersTest checks this.

system_tests=modules/acceptance/src/test/java/datapunk/lake/acceptance
checks=DocsTest,DocsIT,StyleTest,SizesTest

patterns() { # of the test classes in some folders: patterns "FOLDER…" "ENDING…"
  for folder in $1; do
    for ending in $2; do printf '%s/**/*%s,' "$folder" "$ending"; done
  done
}

list_smoke_classes() {
  grep -rl '^@Tag("smoke")' "$system_tests" | sed -e 's,.*/src/test/java/,,' -e 's/\.java$//' | sort
}

exclude() { sed 's/^/!/' | tr '\n' ,; } # the classes on standard input

select_tier() { # select_tier quick|rest|full "FOLDER…" ["CLASS…"]: prints the value of -Dtest for after the early checks
  case "$1" in
    quick) patterns "$2" 'Test Properties' && list_smoke_classes | tr '\n' , ;;
    full) patterns "$2" 'Test Properties IT Golden' ;;
    rest) # with these classes of the quick tier too
      patterns "$2" 'IT Golden'
      for class in ${3:-}; do printf '%s,' "$class"; done
      list_smoke_classes | grep -vxF "${3:-none}" | exclude
      ;;
  esac
  echo "$checks" | tr , '\n' | exclude | sed 's/,$//'
}

list_skipping_classes() { # those that skipped a test in the last run
  grep -ls '<skipped' modules/*/target/surefire-reports/TEST-datapunk.*.xml | sed -e 's/.*TEST-//' -e 's/\(\$.*\)*\.xml$//' \
    | tr . / | sort -u
}

# Features

list_features() {
  for package in "$system_tests"/*/; do basename "$package"; done | grep -vx support
}

find_feature() { # find_feature NAME: prints the package with that name, or the one that tests the manual's page NAME.md
  list_features | grep -xF -- "$1" \
    || grep -lF -- "/$1.md" "$system_tests"/*/package-info.java | sed 's,.*/\([^/]*\)/[^/]*$,\1,' | grep . \
    || die "there is no feature '$1'. For a class, use -Dtest=$1. The features are:$(printf '\n' && show_features)"
}

show_features() {
  list_features | tr '\n' ' ' | fold -s -w 100 | sed -e 's/^/  /' -e 's/ $//'
  echo
}

explain_quick_tier() {
  cat <<END

This was the quick run. It left out the linters, and all integration tests but one for each feature.
  $self test --rest     runs what was left out; --full runs both parts
  $self test FEATURE    runs the system tests of one of these features:
$(show_features | sed 's/^/  /')
END
}

# Debian packages

want_quick_programs() { # besides the servers
  want_headless_browser
  want_decoders
  ! have tesseract || tesseract --list-langs 2>/dev/null | grep -qx deu || want tesseract-ocr-deu
  have oathtool || want oathtool
  have gpg || want gpg gpg-agent
  have exiftool || want libimage-exiftool-perl
  [ -x /usr/lib/dovecot/imap ] || want dovecot-imapd
}

want_other_programs() {
  have shellcheck || want shellcheck
  have mosquitto || [ -x /usr/sbin/mosquitto ] || want mosquitto
  have mosquitto_pub || want mosquitto-clients
  have strace || ! can_install || want strace
  have radicale || want radicale
  have pgbouncer || [ -x /usr/sbin/pgbouncer ] || want pgbouncer
  /usr/bin/python3 -c 'import aiosmtpd' 2>/dev/null || ! can_install || want python3-aiosmtpd
  if can_install; then # without these, the tests of failover and recovery are skipped
    want_cluster
    have pgbackrest || want pgbackrest
  fi
}
