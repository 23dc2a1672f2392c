# shellcheck shell=sh disable=SC2154
# ./lake release; sourced by the launcher, whose functions and variables it uses.

usage() {
  cat <<EOF
Usage: $self release
Build the release archive, the standalone jar and their checksums in target/release.
The path of the archive is printed on standard output.
EOF
}

case "$*" in
  "") ;;
  -h | --help) usage && exit ;;
  *) usage >&2 && exit 2 ;;
esac

checksums() {
  if have sha256sum; then sha256sum "$@"; else shasum -a 256 "$@"; fi
}

names_this_commit() { # a commit that changes no source of the jar, such as one to the manual, leaves it "built"
  commit=$(sh "$lib/commit.sh")
  "$JAVA_HOME/bin/java" -jar "$jar" --version | grep -qx "Commit ${commit:-unknown}"
}

use_build_tools
if ! reusable "$jar" || ! names_this_commit; then
  build -Prelease
elif ! reusable "$lib/target/bom.json"; then
  say "the jar is up to date; listing its libraries"
  package modules/app -Prelease -Dlake.jar.skip=true
fi
mark_finished "$lib/target/bom.json"
cd "$home" || exit
version=$("$JAVA_HOME/bin/java" -jar "$jar" --version | sed -n 's/^Datapunk Lake //p')
name=datapunk-lake-$version
out=$home/target/release
stage=$out/$name
rm -rf "$out"
mkdir -p "$stage/lib" "$stage/config/docker" "$stage/config/monitoring"

cp -R lake "$jar" README.md docs "$stage"
cp "$lib/serve.sh" "$lib/aot.sh" "$lib/help.txt" "$stage/lib"
# Named one by one, and the settings come from the jar: config/ may contain the builder's passwords.
cp config/docker/Dockerfile config/docker/Dockerfile.dockerignore config/docker/compose.yaml \
  config/docker/entrypoint.sh "$stage/config/docker"
cp config/monitoring/grafana-dashboard.json config/monitoring/prometheus-rules.yaml "$stage/config/monitoring"
"$JAVA_HOME/bin/java" -jar "$jar" settings >"$stage/config/lake.properties"
"$JAVA_HOME/bin/java" -cp "$jar" tools/release/CompleteSbom.java "$lib/target/bom.json" webroot/dist/licences/page.json \
  >"$stage/sbom.cdx.json"

cd "$stage" || exit
find . -type f | sed 's|^\./||' | LC_ALL=C sort | while IFS= read -r file; do checksums "$file"; done >../SHA256SUMS
mv ../SHA256SUMS .
chmod -R u=rwX,go=rX .
cd "$out" || exit
COPYFILE_DISABLE=1 tar --owner=0 --group=0 --numeric-owner -czf "$name.tar.gz" "$name"
mv "$name/lake.jar" "$name/sbom.cdx.json" .
rm -r "$name"
checksums "$name.tar.gz" lake.jar sbom.cdx.json >SHA256SUMS
echo "$out/$name.tar.gz"
