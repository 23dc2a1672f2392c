#!/bin/sh
# Records a backup with corrections of every kind that a release made on its own timeline; see README.md.
set -eu
[ $# = 1 ] || { echo "usage: tools/release/record-corrections.sh RELEASE_JAR" >&2 && exit 2; }
here=$(cd "$(dirname -- "$0")" && pwd)
jar=$1
out=$here/../../modules/acceptance/src/test/resources/corrected
# shellcheck source=tools/release/lake.sh
. "$here/lake.sh"

correct() { api /api/corrections --json "{\"corrections\":[{$1}]}" >/dev/null; }
# The position of the stay at a time, as the page would send it.
at() { api "/api/stays?from=$1:00Z&to=$1:01Z" | grep -o '"lon":[^,]*,"lat":[^,]*'; }

mkdir "$out" "$LAKE_DATA/sample"
touch "$LAKE_DATA/sample/eleven-years.zip"
start_lake

# Three days, in UTC: home, a motorway at 07:00, work, a cafe from 12:10 to 13:00, work, the motorway at 16:00, home.
# On the first day the phone claims Beirut from 05:30 to 06:10.
awk 'function part(m, from, n) { return m < from ? 0 : m > from + n ? 1 : (m - from) / n }
function km(m, from) { return 4 * part(m, from, 8) + 70 * part(m, from + 8, 34) + 4 * part(m, from + 42, 8) }
BEGIN {
  print "time,latitude,longitude,accuracy"
  for (day = 1; day <= 3; day++) for (m = 240; m <= 1260; m++) {
    lat = 51.33 + (km(m, 420) - km(m, 960)) / 111.2
    lon = 12.36 + 0.012 * (part(m, 720, 10) - part(m, 780, 10))
    if (day == 1 && m >= 330 && m < 370) { lat = 33.89; lon = 35.5 }
    printf "2024-07-%02dT%02d:%02d:00Z,%.6f,%.6f,20\n", day, m / 60, m % 60,
      lat + 0.00015 * sin(m * day), lon + 0.00025 * cos(1.7 * m)
  }
}' >"$LAKE_DATA/days.csv"
lake import "$LAKE_DATA/days.csv"

correct "\"kind\":\"name-place\",$(at 2024-07-02T05:00),\"name\":\"Flat\""
correct "\"kind\":\"name-place\",$(at 2024-07-02T10:00),\"name\":\"Office\""
correct "\"kind\":\"name-place\",$(at 2024-07-02T12:30),\"name\":\"Cafe\""
correct '"kind":"hide-stay","at":"2024-07-01T05:50:00Z"'
correct '"kind":"set-mode","at":"2024-07-01T07:25:00Z","mode":"bus"'
correct '"kind":"hide-stay","at":"2024-07-01T12:35:00Z"'
correct "\"kind\":\"move-stay\",\"at\":\"2024-07-03T12:35:00Z\",$(at 2024-07-02T10:00)"
correct '"kind":"split-stay","at":"2024-07-02T10:00:00Z"'
correct '"kind":"retime-stay","at":"2024-07-02T12:35:00Z","start":"2024-07-02T12:15:00Z","end":"2024-07-02T12:45:00Z"'
correct '"kind":"merge-stays","first":"2024-07-02T14:30:00Z","last":"2024-07-02T20:00:00Z"'
correct "\"kind\":\"confirm-stay\",\"start\":\"2024-07-04T09:00:00Z\",\"end\":\"2024-07-04T10:00:00Z\",$(at 2024-07-02T12:30)"
correct "\"kind\":\"carry-device\",\"start\":\"2024-07-01T00:00:00Z\",\"end\":\"2024-07-04T00:00:00Z\",$(
  api /api/carried | grep -o '"source":"[^"]*","device":"[^"]*"')"
correct '"kind":"prefer-payload","source":"csv","payload":"most-accurate"'
correct '"kind":"delete","start":"2024-07-01T19:00:00Z","end":"2024-07-01T20:00:00Z"'

for day in 1 2 3 4; do lake day "2024-07-0$day"; done
lake backup "$out"
rm -f "$out/lock"
