import { clock, type DayNumber } from '../words/format'
import { offsetOf } from './zones'

/** An entry's start, and the zone it happened in if that is known: an IANA name, or an offset such as `+05:30`. */
interface Zoned {
  start: number
  zone?: string
}

const MINUTE = 60_000

/** Minutes ahead of UTC where the entry happened. Not every browser accepts an offset as a time zone. */
export function localOffset(entry: Zoned, dayZone: string, at: number): number {
  const [, sign, hours, minutes] = /^([-+])(\d\d):(\d\d)/.exec(entry.zone ?? '') ?? []
  if (sign) return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes))
  try {
    return offsetOf(at, entry.zone ?? dayZone)
  } catch {
    // The server may know a newer zone than the browser.
    return offsetOf(at, dayZone)
  }
}

/** The local time of an entry, or of another instant during it. */
export const entryClock = (entry: Zoned, dayZone: string, at: number = entry.start): string => clock(at + localOffset(entry, dayZone, at) * MINUTE, 'UTC')

/** The local day on which an entry began. */
export const entryDay = (entry: Zoned, dayZone: string): DayNumber => Math.floor((entry.start + localOffset(entry, dayZone, entry.start) * MINUTE) / 86_400_000)

/** The entry's offset, such as `UTC−8`, if it differs from that of the day around it; otherwise empty. */
export function entryZoneLabel(entry: Zoned, dayZone: string): string {
  if (!entry.zone) return ''
  const offset = localOffset(entry, dayZone, entry.start)
  if (offset === offsetOf(entry.start, dayZone)) return ''
  const [hours, minutes] = [Math.floor(Math.abs(offset) / 60), Math.abs(offset) % 60]
  return offset ? `UTC${offset < 0 ? '−' : '+'}${String(hours)}${minutes ? `:${String(minutes).padStart(2, '0')}` : ''}` : 'UTC'
}
