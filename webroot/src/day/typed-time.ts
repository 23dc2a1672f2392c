const MINUTE = 60_000
const DAY_MINUTES = 1440

/** An instant as the value of a time field, such as 09:05. */
export const fieldTime = (instant: number, zone: string): string => new Date(instant).toLocaleTimeString('en-GB', { timeZone: zone, hour: '2-digit', minute: '2-digit', hourCycle: 'h23' })

const minutesOf = (time: string): number => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5))

/** The instant nearest to `near` at which the clocks of a zone show a typed time. NaN if the field is incomplete. */
export function typedInstant(time: string, near: number, zone: string): number {
  if (!time) return NaN
  const step = (from: number) => from + (((minutesOf(time) - minutesOf(fieldTime(from, zone)) + 1.5 * DAY_MINUTES) % DAY_MINUTES) - DAY_MINUTES / 2) * MINUTE
  // The second step corrects for a change of the clocks on the way.
  return step(step(Math.floor(near / MINUTE) * MINUTE))
}
