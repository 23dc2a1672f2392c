import type { place } from '../api/lake'
import { longDay, monthYear, spanText } from '../words/format'
import { localTime, usualLength, usualWeekday } from '../logic/places'
import { w } from '../words'

/** A place in one or two sentences: how often one was there, when, and for how long. */
export function placeSummary({ visits, zone }: Awaited<ReturnType<typeof place>>): string {
  const day = (seconds: number) => Math.floor(localTime(seconds, zone) / 86_400_000)
  const [first, last] = [visits[0], visits.at(-1)]
  if (!first || !last) return ''
  const length = spanText(usualLength(visits))
  if (visits.length === 1) return w.place.once(longDay(day(first[0])), length)
  return w.place.summary(visits.length, monthYear(day(first[0])), usualWeekday(visits, zone), length, longDay(day(last[0])))
}
