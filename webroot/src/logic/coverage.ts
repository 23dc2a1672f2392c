import type { CoveredSource } from '../api/coverage'
import { w } from '../words'
import { type DayNumber, dayOf } from '../words/format'
import { kindName } from './kinds'
import { sourceName } from './sources'
import type { Route } from './url'

type Guide = keyof typeof w.add.guides

/** The sources that hold all records of a kind, and have its name. */
const KINDS = ['photos', 'mail', 'appointments', 'contacts', 'documents']
const CONNECTABLE = ['photos', 'immich', 'mail', 'appointments', 'contacts']

/** The guide to the export of each source. Google's others are in Takeout. */
const GUIDES: Record<string, Guide> = {
  'google.timeline': 'android', 'google.chrome': 'chrome', 'google.chat': 'googleChat', 'apple.health': 'apple', 'apple.notes': 'appleNotes', 'samsung.health': 'samsung',
  photos: 'photos', mail: 'mail', outlook: 'outlook', evernote: 'evernote', whatsapp: 'whatsappAndroid', meta: 'messenger', imessage: 'imessage', sms: 'sms', telegram: 'telegram',
  x: 'x', facebook: 'posts', instagram: 'posts', spotify: 'spotify', listenbrainz: 'listenbrainz', lastfm: 'lastfm', netflix: 'netflix', firefox: 'firefox', safari: 'safari',
  fitbit: 'fitbit', strava: 'strava', polarsteps: 'polarsteps', swarm: 'swarm', owntracks: 'owntracks', dawarich: 'dawarich', tracks: 'tracks', appointments: 'takeout', contacts: 'takeout',
  bank: 'bank', paypal: 'paypal', revolut: 'revolut', amazon: 'amazon', wallet: 'wallet',
}

/** A year with fewer days than this has only stray records, such as a birthday or a photo with a wrong clock. */
const FEWEST_DAYS_OF_YEAR = 5

/** Names a source in the page's language. */
export const nameSource = (id: string, english?: string): string => (KINDS.includes(id) ? kindName(id) : (w.coverage.names[id] ?? english ?? sourceName(id)))

export const needsData = ({ state }: CoveredSource): boolean => state === 'stopped' || state === 'due'

/** Sorts the sources by name, with those that need data first and the ended ones last. */
export function sortSources(sources: CoveredSource[]): CoveredSource[] {
  const rank = (source: CoveredSource) => ['current', 'occasional', 'ended'].indexOf(source.state)
  return sources.toSorted((a, b) => rank(a) - rank(b) || nameSource(a.id, a.name).localeCompare(nameSource(b.id, b.name)))
}

/** Finds the page on which new data of a source arrives. */
export function findRefreshRoute({ id, supply }: CoveredSource): Route {
  if (supply === 'device') return { page: 'devices', id: id.replace(/^live\./, '') }
  if (supply === 'connection') return { page: 'settings', id: 'connections' }
  const guide = GUIDES[id] ?? (id.startsWith('google.') ? 'takeout' : undefined)
  return guide ? { page: 'add', options: { guide } } : { page: 'add' }
}

/** Finds the page on which a source can be made to arrive by itself, if it does not yet. */
export function findConnectRoute({ id, supply }: CoveredSource): Route | undefined {
  if (supply !== 'import') return undefined
  if (id === 'google.timeline') return { page: 'devices' }
  return CONNECTABLE.includes(id) ? { page: 'settings', id: 'connections' } : undefined
}

/** The days that the bars of all sources span: from the first year in which one of them was in use, to today. */
export interface Axis {
  first: DayNumber
  last: DayNumber
  years: number[]
}

export function findAxis(sources: CoveredSource[], today: string): Axis {
  const thisYear = Number(today.slice(0, 4))
  const years = sources.flatMap(({ coverage }) => {
    const days = new Map<number, number>()
    for (const [month, count] of Object.entries(coverage.months)) days.set(Number(month.slice(0, 4)), (days.get(Number(month.slice(0, 4))) ?? 0) + count)
    return [...days].map(([year, count]) => ({ year, count }))
  })
  const used = years.filter(({ count }) => count >= FEWEST_DAYS_OF_YEAR)
  const firstYear = Math.min(thisYear, ...(used.length ? used : years).map(({ year }) => year))
  return { first: startOf(firstYear), last: dayOf(today), years: Array.from({ length: thisYear - firstYear + 1 }, (_, index) => firstYear + index) }
}

export const startOf = (year: number): DayNumber => dayOf(`${String(year).padStart(4, '0')}-01-01`)

/** A run of days, which includes both. */
export type Stretch = [first: DayNumber, last: DayNumber]

/** Lists the stretches between the gaps of a source. */
export function listStretches({ coverage: { first, last, gaps } }: CoveredSource): Stretch[] {
  if (!first || !last) return []
  const starts = [dayOf(first), ...gaps.map((gap) => dayOf(gap.last) + 1)]
  const ends = [...gaps.map((gap) => dayOf(gap.first) - 1), dayOf(last)]
  return starts.map((start, index) => [start, ends[index] ?? start])
}
