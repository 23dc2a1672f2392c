import type { Bounds } from '../api/types'
import { boundsOf, unbroken } from '../logic/geo'
import { w } from '../words'
import { isRoute, lengthOf, nameOf, positionOf, type Step, stepsOf } from './scene'
import type { SharedDay, SharedStay } from './view'

/** Consecutive days that end in one town. `stay` is the first night there, unless the link shows no stay at all. */
export interface Stop {
  stay: SharedStay | undefined
  days: SharedDay[]
}

/** Whoever travels this far after a day's last stay does not sleep in its town. In metres. */
const JOURNEY = 100_000

const isFlight = (step: Step | undefined): boolean => !!step && isRoute(step) && step.mode === 'plane'

/** Whether a day ends on a journey, or in an airport between two flights. It uses only what the link shows. */
function endsOnTheWay(day: SharedDay, next: SharedDay | undefined): boolean {
  const steps = stepsOf(day)
  const last = steps.findLastIndex((step) => !isRoute(step))
  const onward = steps.slice(last + 1).filter(isRoute)
  const following = [...onward, ...(next ? stepsOf(next).filter(isRoute) : [])][0]
  return onward.some(isFlight) || onward.reduce((sum, route) => sum + route.distance_m, 0) >= JOURNEY || (isFlight(steps[last - 1]) && isFlight(following))
}

/**
 * The stay that gives each day its town. As on the owner's page, a night on the way belongs to the town that comes next.
 * The last day is the way back, so it belongs to the town in which it begins, or to none if it begins on the way.
 */
function listNights(days: SharedDay[]): (SharedStay | undefined)[] {
  const isOnTheWay = days.map((day, i) => endsOnTheWay(day, days[i + 1]))
  const nights = days.slice(0, -1).map((day, i) => (isOnTheWay[i] ? undefined : day.stays.at(-1)))
  const lastStays = days.at(-1)?.stays ?? []
  nights.push(!isOnTheWay.at(-2) ? lastStays[0] : nights.some(Boolean) ? undefined : lastStays.at(-1))
  return nights.map((night, i) => (isOnTheWay[i] ? nights.slice(i).find(Boolean) : night))
}

/** Groups the days of a trip. */
export function stopsOf(days: SharedDay[]): Stop[] {
  const stops: Stop[] = []
  const nights = listNights(days)
  for (const [i, day] of days.entries()) {
    const stay = nights[i]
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
  const stays = day.stays.filter(({ town }) => !(isTravelDay || day.routes.some(isFlight)) || town === stop.stay?.town)
  if (!stays.length && day.routes.some(isFlight)) return w.modes.plane
  const visits = stays.filter((stay) => stay.name !== stop.stay?.name)
  return [...new Set((visits.length ? visits : stays).toSorted((a, b) => lengthOf(b) - lengthOf(a)).map(nameOf))].slice(0, 2).join(', ')
}
