#!/bin/sh
# Records what a release stores; see README.md beside this file.
set -eu
[ $# = 2 ] || { echo "usage: tools/release/record.sh RELEASE_JAR NAME" >&2 && exit 2; }
here=$(cd "$(dirname -- "$0")" && pwd)
jar=$1
out=$here/../../modules/acceptance/src/test/resources/releases/$2
# shellcheck source=tools/release/lake.sh
. "$here/lake.sh"
key=synthetic-device-key-0123456789

first_id() { sed 's/^{"id":"\([^"]*\)".*/\1/'; }
find_entry() { api '/api/entries?from=2019-10-12&to=2019-10-15&kind=chat' | sed 's/{"id"/\n&/g' | grep "$1" | first_id; }

mkdir "$out"
start_lake

cp -R "$here/input" "$LAKE_DATA/input"
lake import "$LAKE_DATA/input/Records.json" "$LAKE_DATA/input/mail.mbox"
lake import "$LAKE_DATA/input/statement.ofx" "$LAKE_DATA/input/booking.eml"
lake import "$LAKE_DATA/input/WhatsApp Chat with Mira.txt" --zone Asia/Tokyo
upload=$(api /api/uploads --json "{\"name\":\"run.gpx\",\"size\":$(wc -c <"$here/input/run.gpx")}" | first_id)
api "/api/uploads/$upload?offset=0" -X PATCH -H 'Content-Type: application/octet-stream' --data-binary "@$here/input/run.gpx"
import=$(api /api/imports --json "{\"uploads\":[{\"id\":\"$upload\"}]}" | first_id)
while api "/api/imports/$import" | grep -Eq '^\{"id":"[^"]*","status":"(queued|running)"'; do sleep 1; done
lake devices add Phone --app owntracks "--key=$key" >/dev/null
curl -fsS "$url/in/$key" --json '{"_type":"location","lat":35.34,"lon":139.56,"tst":1571040000,"batt":80}'
api /api/corrections --json '{"corrections":[{"kind":"name-place","lon":139.55,"lat":35.319,"name":"Guest house"}]}'
lake delete 2019-10-12 19:00 19:30 --yes
api /api/items/hide --json "{\"ids\":[\"$(find_entry surprise)\"]}"
api /api/items/delete --json "{\"ids\":[\"$(find_entry locker)\"]}"
share=$(api /api/shares --json '{"from":"2019-10-12","title":"Kamakura"}' | sed 's/.*"url":"[^#]*#\([^"]*\)".*/\1/')
curl -fsS -H "Authorization: Bearer $share" "$url/api/shared" >"$out/shared.json"
lake export --originals "$out/export.zip"

mkdir "$out/responses"
n=0
while read -r query; do
  n=$((n + 1))
  { echo "$query" && api "$query" && echo; } >"$out/responses/$n.txt"
done <"$here/queries.txt"
printf 'token=%s\nkey=%s\nshare=%s\n' "$token" "$key" "$share" >"$out/credentials.properties"
lake backup "$out/backup"
rm -f "$out/backup/lock"
