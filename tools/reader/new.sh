# ./lake gen reader NAME: writes the beginning of a reader for a new format. Sourced by ./lake; $home is the project.

name=${1:-}
case "$name" in
  -h | --help | '')
    echo "Usage: ./lake gen reader NAME"
    echo "Generate a compilable reader for a new format, with a sample file and a test."
    echo "NAME is the name of the format in lower case, such as fitbit-sleep."
    [ -n "$name" ] && exit 0 || exit 2
    ;;
  *[!a-z0-9-]* | -* | *- | [0-9]*) die "invalid format name. Use lower-case letters, digits and hyphens, such as fitbit-sleep" ;;
esac

formats=$home/modules/formats/src
package=$(printf %s "$name" | tr -d -)
class=$(printf %s "$name" | awk -F- '{ for (i = 1; i <= NF; i++) printf "%s%s", toupper(substr($i, 1, 1)), substr($i, 2) }')Reader
code=$formats/main/java/datapunk/lake/formats/$package
tests=$formats/test/java/datapunk/lake/formats/$package
[ ! -e "$code" ] || die "the package $package already exists: $code"
mkdir -p "$code" "$tests"

fill() { # a template into a file
  sed -e "s/@name@/$name/g" -e "s/@package@/$package/g" -e "s/@class@/$class/g" "$home/tools/reader/$1" >"$2"
  echo "$2"
}

fill package-info.txt "$code/package-info.java"
fill reader.txt "$code/$class.java"
fill test.txt "$tests/${class}Test.java"
fill sample.txt "$formats/test/resources/samples/$name.json"
echo "datapunk.lake.formats.$package.$class" >>"$formats/main/resources/META-INF/services/datapunk.lake.formats.FormatReader"
echo
echo "Next: replace the sample with a small real file, and implement the reader."
echo "See docs/development/extending.md. ./lake test --fast reports what is still missing."
