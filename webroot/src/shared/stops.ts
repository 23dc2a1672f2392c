import type { Bounds } from '../api/types'
import { boundsOf, unbroken } from '../logic/geo'
import { lengthOf, nameOf, positionOf } from './scene'
import type { SharedDay, SharedStay } from './view'

/** Consecutive days that end in one town. `stay` is the first night there, unless the link shows no stay at all. */
export interface Stop {
  stay: SharedStay | undefined
  days: SharedDay[]
}

/** Groups the days of a trip. The last day is the way back, so it belongs to the town in which it begins. */
export function stopsOf(days: SharedDay[]): Stop[] {
  const stops: Stop[] = []
  for (const day of days) {
    const stay = day.stays.at(day === days.at(-1) ? 0 : -1)
    const current = stops.at(-1)
    if (current && (!stay || !current.stay || stay.town === current.stay.town)) {
      current.days.push(day)
      current.stay ??= stay
    } else stops.push({ stay, days: [day] })
  }
  return stops
}

/** The stays in the towns of the stops, which leaves out the way there and back. */
export const boundsOfStops = (stops: Stop[]): Bounds | undefined =>
  boundsOf(unbroken(stops.flatMap(({ stay, days }) => days.flatMap((day) => day.stays).filter(({ town }) => town === stay?.town).map(positionOf))))

/** The two longest stays of a day, apart from the nights. A day of travel names only the destination. */
export function topicOf(day: SharedDay, stop: Stop, isTravelDay: boolean): string {
  const stays = day.stays.filter(({ town }) => !isTravelDay || town === stop.stay?.town)
  const visits = stays.filter((stay) => stay.name !== stop.stay?.name)
  return [...new Set((visits.length ? visits : stays).toSorted((a, b) => lengthOf(b) - lengthOf(a)).map(nameOf))].slice(0, 2).join(', ')
}
