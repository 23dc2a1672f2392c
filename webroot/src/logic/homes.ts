import type { Correction } from '../api/types'

/** ISO dates, both inclusive. The last day is empty if there is no end. */
export type Period = { first_day: string; last_day: string }

/** A home as the field `seen` of a correction lists it. */
export type HomePeriod = Period & { lon: number; lat: number }

const beginsBeforeEnd = (a: Period, b: Period): boolean => !b.last_day || a.first_day <= b.last_day

/** The homes that share a day with a period. */
export const findHomes = (homes: HomePeriod[], period: Period): HomePeriod[] => homes.filter((home) => beginsBeforeEnd(home, period) && beginsBeforeEnd(period, home))

/** The correction that dismisses one of the homes. */
export function dismissHome(home: HomePeriod, homes: HomePeriod[]): Correction {
  const { last_day, ...start } = home
  return { kind: 'dismiss-home', ...start, ...(last_day && { last_day }), seen: { homes: findHomes(homes, home) } }
}
