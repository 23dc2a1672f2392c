import type { Kind } from '../api/types'
import { w } from '../words'
import { locale } from '../words/locale'

/** A kind of data, with its records in words, such as "92 chat messages, 19 calls". */
export interface KindRow {
  name: string
  text: string
  /** Whether the kind before it includes it. */
  isPart?: boolean
}

/** The codes of the records that are counted together under one name, the most telling first. */
const COUNTED = {
  photo: ['media'], album: ['album'], mail: ['message'], chat: ['chat'], call: ['call'], post: ['post'], document: ['document'], note: ['note'], event: ['event'], task: ['task'], contact: ['contact'],
  workout: ['workout'], sleep: ['sleep'], web: ['web_visit', 'search'], watch: ['watch'], app: ['app_use'], purchase: ['purchase'], payment: ['payment'], booking: ['booking'], install: ['install'], measure: ['measure'],
}

const sumOf = (codes: string[], records: Record<string, number>): number => codes.reduce((sum, code) => sum + (records[code] ?? 0), 0)

/** Names and counts the records that have a name of their own, except for points. */
export const listRecords = (records: Record<string, number>): { name: string; text: string }[] =>
  (Object.keys(COUNTED) as (keyof typeof COUNTED)[]).flatMap((key) => {
    const n = sumOf(COUNTED[key], records)
    return n ? [{ name: w.entries.names[key], text: w.entries.many[key](n) }] : []
  })

/** Says how many records there are of each sort, and never their sum, which no other page would show. The activities within points are not counted. */
export function describeRecords(records: Record<string, number>): string {
  const points = records['fix'] ?? 0
  const named = [...(points ? [w.add.exactPoints(points)] : []), ...listRecords(records).map(({ text }) => text)]
  const counted = [...Object.values(COUNTED).flat(), ...(points ? ['fix', 'activity_sample'] : [])]
  const others = sumOf(Object.keys(records).filter((code) => !counted.includes(code)), records)
  return [...named, ...(others ? [(named.length ? w.add.otherRecords : w.add.records)(others)] : [])].join(', ')
}

/** Describes each kind of data. The text of a kind without records is empty. */
export const describeKinds = (kinds: Kind[], records: Record<string, number>): KindRow[] =>
  kinds.map(({ name, observations }) => {
    const codes = name === 'photos' ? [...observations, 'album'] : observations
    return { name, text: describeRecords(Object.fromEntries(codes.map((code) => [code, records[code] ?? 0]))) }
  })

/** The parts of kinds that can be removed on their own, each with the code under which it is counted. */
export const PARTS: Record<string, Partial<Record<Part, string>>> = { web: { music: 'music', films: 'films' }, documents: { notes: 'note' } }
type Part = 'music' | 'films' | 'notes'

/** Puts after each kind those of its parts that have records or were left out. */
export function addParts(rows: KindRow[], records: Record<string, number>, without: string[]): KindRow[] {
  return rows.flatMap((row) => {
    const parts = (Object.entries(PARTS[row.name] ?? {}) as [Part, string][]).filter(([name, code]) => records[code] || without.includes(name))
    return [row, ...parts.map(([name, code]) => ({ name, text: w.browse.counts[name](records[code] ?? 0), isPart: true }))]
  })
}

/** Counts the albums apart from the other memories, because they are left out and removed with the photos. */
export function separateAlbums(records: Record<string, number>, albums: number): Record<string, number> {
  const memories = records['memory'] ?? 0
  const album = Math.min(albums, memories)
  return { ...records, memory: memories - album, album }
}

/** The kinds of which some records belong to places, such as the region events among app uses. */
export const PLACE_RECORD_KINDS = ['app_use', 'note', 'device_state', 'document']

/** Counts such records as places. Each of the sources says how many of each kind it has. */
export function moveToPlaces(observations: Record<string, number>, sources: Record<string, number>[]): Record<string, number> {
  const counts = { ...observations }
  for (const kind of PLACE_RECORD_KINDS) {
    const all = counts[kind] ?? 0
    const found = sources.reduce((sum, source) => sum + (source[kind] ?? 0), 0)
    const moved = Math.min(all, found)
    counts[kind] = all - moved
    counts['place'] = (counts['place'] ?? 0) + moved
  }
  return counts
}

/** The name of a kind of data for people. */
export const kindName = (name: string): string => w.add.kinds[name]?.name ?? name

/** Such names in a sentence. */
export const kindNames = (names: string[]): string => new Intl.ListFormat(locale.tag).format(names.map((name) => w.add.kinds[name]?.within ?? name))

/** The page lists appointments and contacts separately; `calendar` means both. */
