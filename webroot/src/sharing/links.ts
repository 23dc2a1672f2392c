import type { PlaceChoice, Preview, Share, SharedDays } from '../api/shares'
import { dayOf, dayRange } from '../words/format'
import { locale } from '../words/locale'
import { w } from '../words'

/** The limits of a link, as on the server. */
export const LIMITS = { days: 366, photos: 1000, title: 100, shortestPassword: 8, longestPassword: 200 }

const HOUR = 60
const DAY = 24 * HOUR

/** For how long a link can be valid, in minutes. */
export const LIFETIMES = {
  days: { usual: 30 * DAY, all: [DAY, 7 * DAY, 30 * DAY, 90 * DAY, 365 * DAY] },
  live: { usual: HOUR, all: [15, HOUR, 3 * HOUR, 8 * HOUR, DAY, 7 * DAY, 30 * DAY] },
}

export const expiryAfter = (minutes: number): string => new Date(Date.now() + minutes * 60_000).toISOString()

/** 15 minutes, 1 hour, 30 days */
export function lifetimeText(minutes: number): string {
  const [unit, size] = minutes >= DAY ? ['day', DAY] : minutes >= HOUR ? ['hour', HOUR] : ['minute', 1]
  return new Intl.NumberFormat(locale.tag, { style: 'unit', unit, unitDisplay: 'long' }).format(minutes / size)
}

/** Why these days cannot be shared, or the empty text. */
export function daysProblem({ from, to }: SharedDays): string {
  const length = dayOf(to) - dayOf(from) + 1
  return length < 1 ? w.sharing.form.backwards : length > LIMITS.days ? w.sharing.form.tooLong(LIMITS.days) : ''
}

export const daysText = ({ from, to }: Pick<Share, 'from' | 'to'>): string => (from ? dayRange(dayOf(from), dayOf(to ?? from)) : '')

/** A link without a title is named after what it shows. */
export const linkName = (share: Share): string => share.title || share.album_name || daysText(share) || w.sharing.kinds[share.kind]

/** What the link to an album leaves out, or the empty text. */
export function leftOutText(withheld: Preview['withheld']): string {
  const s = w.sharing.album
  const parts = (['photos', 'from_chats', 'videos', 'without_file'] as const).flatMap((reason) => (withheld[reason] ? [s.reasons[reason](withheld[reason])] : []))
  return parts.length ? s.leftOut(w.list(parts)) : ''
}

/** What the privacy zones and hidden places remove from the stays and routes, or the empty text. */
export function withheldText({ stays, routes }: Preview['withheld'], places: PlaceChoice[] = []): string {
  const s = w.sharing.summary
  const parts = [...(stays ? [s.stays(stays)] : []), ...(routes ? [s.routes(routes)] : [])]
  return parts.length ? (places.some((place) => place.hidden) ? s.withheldWithPlaces : s.withheld)(w.list(parts)) : ''
}
