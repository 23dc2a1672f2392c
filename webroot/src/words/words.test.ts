import { expect, test } from 'vitest'
import { de } from './de'
import { en } from './en'

/** Texts that are the same in German, and functions that only put values together. */
const SAME = [
  '–', 'Cluster', 'etcd', 'Host', 'Hosts', 'Quorum', 'Shard', 'Shards', 'Standby', 'Timeline', 'Traces', 'Import',
  '*Datapunk Lake*', 'add.percent', 'App', 'Apple Health', 'Apps', 'Bus', 'Cache', 'Café Jules', 'day.inTown', 'Details', 'entries.kcal', 'entries.metres', 'entries.workout', 'Format', 'Garmin', 'Gateway', 'Geofences', 'Google Takeout', 'GPSLogger',
  'Immich', 'Index', 'kind:note', 'before:2020 after:2018', 'KML (Google Earth)', 'Name', 'OwnTracks', 'Person', 'Pipeline', 'Polarsteps', 'Pub/Sub', 'Redis', 'Samsung Health', 'search.inArea', 'settings.healthPage.version', 'Status', 'Strava', 'System', 'Taxi', 'URL', 'Version',
]

/** The text of each entry by its name; of a function it is the source. */
function texts(words: unknown, name = ''): [name: string, text: string][] {
  if (typeof words === 'object' && words) return Object.entries(words).flatMap(([key, value]) => texts(value, name ? `${name}.${key}` : key))
  return [[name, String(words).replace(/__vite_ssr_import_\d+__/g, '')]]
}

test('German has no text that was left in English', () => {
  const german = new Map(texts(de))
  expect(texts(en).filter(([name, text]) => text && german.get(name) === text && !SAME.includes(text) && !SAME.includes(name))).toEqual([])
})

test('names that the lake makes up are German on a German page, all others stay', () => {
  expect(['Home in Utrecht', 'Place at sea', 'Place in Delft, mostly Saturdays', 'Work 2 in Den Haag', 'Homeland', 'Place in Delft, mostly harmless'].map(de.placeName)).toEqual([
    'Zuhause in Utrecht', 'Ort auf See', 'Ort in Delft, meist samstags', 'Arbeit 2 in Den Haag', 'Homeland', 'Place in Delft, mostly harmless',
  ])
})
