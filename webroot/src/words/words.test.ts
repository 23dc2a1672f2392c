import { expect, test } from 'vitest'
import { de } from './de'
import { en } from './en'

/** Texts that are the same in German, and functions that only put values together. */
const SAME = [
  '–', 'Cluster', 'etcd', 'Host', 'Hosts', 'Quorum', 'Shard', 'Shards', 'Standby', 'vitals.workout.start', 'Timeline', 'Traces', 'Import',
  '*Datapunk Lake*', 'add.percent', 'answers.conditions.currency', 'App', 'Apple Health', 'Apps', 'Bus', 'Cache', 'Café', 'Café Jules', 'Chats', 'day.inTown', 'Details', 'entries.kcal', 'entries.metres', 'entries.workout', 'Format', 'Garmin', 'Gateway', 'Geofences', 'Google Takeout', 'GPSLogger',
  'Firefox', 'Fitbit', 'Last.fm', 'ListenBrainz', 'Netflix', 'PayPal', 'Revolut', 'Safari', 'Spotify', 'X (Twitter)',
  'Instagram', 'Messenger', 'Sticker', 'Telegram', 'Video', 'WhatsApp, Android', 'WhatsApp, iPhone',
  'Dawarich', 'Evernote', 'Outlook', 'Immich', 'Index', 'kind:note', 'before:2020 after:2018', 'KML (Google Earth)', 'Name', 'OwnTracks', 'PDF', 'Person', 'Pipeline', 'Polarsteps', 'Pub/Sub', 'Redis', 'REM', 'Samsung Health', 'search.inArea', 'settings.healthPage.version', 'Status', 'Strava', 'System', 'Taxi', 'Text', 'URL', 'Version', 'Yoga',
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

test('status reports are German, with German numbers and unchanged addresses', () => {
  const { describe } = de.settings.healthPage
  expect(describe('The cache served 7% of 1,234 requests in the last hour and saved 0.5 s of database time. Cache warming is off.')).toEqual({
    text: 'Der Cache hat in der letzten Stunde 7 % von 1.234 Anfragen beantwortet und 0,5 s Datenbankzeit gespart. Das Vorladen ist aus.',
  })
  expect(describe('The broker is listening on 127.0.0.1:1883.')).toEqual({ text: 'Der Broker ist unter 127.0.0.1:1883 erreichbar.' })
  expect(describe('2 backups (31 MB), the latest from 3 May 2025, 03:10. Nightly backups are off (lake.backup.keep is 0).').original).toBeUndefined()
})

test('what a status report says beyond the known sentences is kept as its original', () => {
  for (const detail of ['The last sync failed. Connection refused.', 'An import is waiting: the disk is full. It will resume automatically.', 'Something new.']) {
    const { text, original } = de.settings.healthPage.describe(detail)
    expect(original).toBe(detail)
    expect(text).toMatch(/^(Der letzte|Ein Import|Die Einzelheiten)/)
  }
})

test('the notes of an import are German, and an unknown sentence is kept', () => {
  expect(de.add.note('The file is truncated at byte 1,234. Something new. “Zeitzone” had no effect: all times in the table have a time zone.'))
    .toBe('Die Datei ist bei Byte 1.234 abgeschnitten. Something new. „Zeitzone“ hatte keine Wirkung: Alle Zeiten der Tabelle haben eine Zeitzone.')
  expect(de.add.note('Non-numeric values in the column "speed", such as "1,2x", were not stored.')).toContain('„1,2x“')
})
