import type { Kind } from '../api/types'
import { w } from '../words'
import { locale } from '../words/locale'

/** How much there is of one kind of data. */
export interface KindCount {
  name: string
  count: number
  /** Whether the kind before it includes it. */
  isPart?: boolean
}

/** The parts of kinds that can be removed on their own, each with the code under which it is counted. */
export const PARTS: Record<string, Record<string, string>> = { web: { music: 'music', films: 'films' }, documents: { notes: 'note' } }

/** Puts after each kind those of its parts that have records or were left out. */
export function addParts(rows: KindCount[], records: Record<string, number>, without: string[]): KindCount[] {
  return rows.flatMap((row) => {
    const parts = Object.entries(PARTS[row.name] ?? {}).map(([name, code]) => ({ name, count: records[code] ?? 0, isPart: true }))
    return [row, ...parts.filter((part) => part.count || without.includes(part.name))]
  })
}

/** How many observations there are of each kind of data. The activities within points are no observations of their own. */
export const kindCounts = (kinds: Kind[], observations: Record<string, number>): KindCount[] =>
  kinds.map(({ name, observations: codes }) => ({
    name,
    count: codes.reduce((sum, code) => sum + (code === 'activity_sample' && observations['fix'] ? 0 : (observations[code] ?? 0)), 0),
  }))

/** Counts some of the memories as media, because albums are left out and removed with the photos. */
export function moveAlbumsToMedia(observations: Record<string, number>, albums: number): Record<string, number> {
  const memories = observations['memory'] ?? 0
  const moved = Math.min(albums, memories)
  return { ...observations, memory: memories - moved, media: (observations['media'] ?? 0) + moved }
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
export const kindNames = (names: string[]): string => new Intl.ListFormat(locale.tag).format(separateKinds(names).map((name) => w.add.kinds[name]?.within ?? name))

/** The page lists appointments and contacts separately; `calendar` means both. */
export const separateKinds = (names: string[]): string[] => [...new Set(names.flatMap((name) => (name === 'calendar' ? ['appointments', 'contacts'] : [name])))]
