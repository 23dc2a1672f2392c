import type { App, LiveDevice, Position, PositionFrame } from '../api/devices'
import type { Day } from '../api/types'
import { w } from '../words'
import { clock, type DayNumber, recentDay, spanText, today, words } from '../words/format'
import { distance, type LonLat } from './geo'
import { locale } from '../words/locale'
import { GAP, isKnown, type Part } from './story'
import { type Track, trackOf } from './track'
import { offsetOf } from './zones'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const DAY = 24 * HOUR
/** An older position does not say where somebody is now. */
export const FRESH = HOUR
/** So long before a key ends, its device says so. */
const KEY_WARNING = 3 * DAY
/** So near to a stay, one is still there. In metres. */
const STILL_THERE = 150
/** In percent. */
export const LOW_BATTERY = 10

const BRANDS: Partial<Record<App, string>> = {
  owntracks: 'OwnTracks', overland: 'Overland', gpslogger: 'GPSLogger', 'traccar-client': 'Traccar Client', osmand: 'OsmAnd', 'traccar-server': 'Traccar',
  'home-assistant': 'Home Assistant', phonetrack: 'PhoneTrack', ulogger: 'μlogger', colota: 'Colota', dawarich: 'Dawarich', webhook: 'Webhook',
  'health-auto-export': 'Health Auto Export', 'health-connect-webhook': 'Health Connect Webhook', listenbrainz: 'Scrobbler',
}
export const appName = (app: App): string => BRANDS[app] ?? (app === 'api' ? w.live.program : w.live.otherApp)
export const isPhoneApp = (app: App): boolean => !['traccar-server', 'home-assistant', 'api', 'webhook', 'listenbrainz'].includes(app)

export type Subject = 'health' | 'music'
const SUBJECTS: Partial<Record<App, Subject>> = { 'health-auto-export': 'health', 'health-connect-webhook': 'health', listenbrainz: 'music' }
/** What an app sends instead of locations, if it is no tracker. */
export const findSubject = (app: App): Subject | undefined => SUBJECTS[app]
/** Whether a device can report where the user is now. */
export const isOwnTracker = (d: LiveDevice): boolean => d.own && !findSubject(d.app)

/** A name for a new device that no other one has. */
export function freeName(app: App, taken: string[]): string {
  const plain = isPhoneApp(app) && !findSubject(app) ? w.live.myPhone : appName(app)
  let name = plain
  for (let n = 2; taken.includes(name); n++) name = `${plain} ${n}`
  return name
}

export type Located = LiveDevice & { position: Position }
const timeOf = (d: LiveDevice): number => (d.position ? Date.parse(d.position.time) : -Infinity)
export const lonLat = (p: Position): LonLat => [p.lon, p.lat]

/** The devices of which it is known where they are now, the latest first. */
export const located = (all: LiveDevice[], now: number): Located[] =>
  all.filter((d): d is Located => now - timeOf(d) < FRESH).sort((a, b) => timeOf(b) - timeOf(a))

/** A device after it has sent a position. A late one does not move it back. */
export function moved(d: LiveDevice, frame: PositionFrame, now: number): LiveDevice {
  const heard = { ...d, lastMessage: new Date(now).toISOString(), silent: false }
  if (Date.parse(frame.time) < timeOf(d)) return heard
  return { ...heard, position: frame, battery: frame.battery === undefined ? d.battery : { time: frame.time, percent: Math.round(frame.battery) } }
}

/** The day of a position where it is, which need not be that of the browser. */
export function dayAt(p: Pick<Position, 'time' | 'timeZone'>): DayNumber {
  const time = Date.parse(p.time)
  return p.timeZone ? Math.floor((time + offsetOf(time, p.timeZone) * MINUTE) / DAY) : today(time)
}

export const lastKnown = (parts: Part[]): Part | undefined => parts.findLast(isKnown)

/** A way that has led to no stay yet. Times are UTC milliseconds. */
export type OpenWay = Track & { from: number; to: number }

/** The points of a source since its last silence, if they make a way. @param fixes in order of time */
export function openWayOf({ columns, rows, ...rest }: Day['fixes'], source: string): OpenWay | undefined {
  const own = rows.filter((row) => row[columns.indexOf('source')] === source)
  const times = own.map((row) => Number(row[columns.indexOf('time')]))
  const first = times.findLastIndex((time, i) => time - (times[i - 1] ?? -Infinity) > GAP)
  const track = trackOf({ fixes: { ...rest, columns, rows: own.slice(first) } }, [])
  return track.metres > STILL_THERE ? { ...track, from: times[first] ?? 0, to: times.at(-1) ?? 0 } : undefined
}

/** The story of today, in which an open way takes the place of "nothing recorded". */
export function withOpenWay(parts: Part[], { from, to, metres }: OpenWay): Part[] {
  const known = lastKnown(parts)?.to ?? 0
  const rest = parts.filter((p) => p.from >= known)
  const before = rest.map((p) => ({ ...p, to: Math.min(p.to, from) })).filter((p) => p.to - p.from > GAP)
  const after = rest.map((p) => ({ ...p, from: Math.max(p.from, to) })).filter((p) => p.to - p.from > (p.kind === 'gap' ? GAP : 0))
  return [...parts.filter((p) => p.from < known), ...before, { kind: 'gap', from, to, metres, zone: parts.at(-1)?.zone ?? '' }, ...after]
}

/** The stay of a day that goes on at a position, if there is one. */
export function stayAt(parts: Part[], p: Position): (Part & { kind: 'stay' }) | undefined {
  const last = lastKnown(parts)
  return last?.kind === 'stay' && Date.parse(p.time) - last.to < FRESH && distance([last.stay.lon, last.stay.lat], lonLat(p)) < STILL_THERE ? last : undefined
}

/** Today at 09:32. */
export const when = (at: string, now: number): string => w.settings.when(recentDay(at, now), clock(at))

/** Just now, 2 minutes ago, or from an hour on the time. */
export function ago(at: string, now: number): string {
  const age = now - Date.parse(at)
  if (age < MINUTE) return w.live.justNow
  return age < HOUR ? new Intl.RelativeTimeFormat(locale.tag).format(-Math.floor(age / MINUTE), 'minute') : when(at, now)
}

/** When a device was heard last, or for how long it has been silent. */
export function heardText(d: LiveDevice, now: number): string {
  if (!d.lastMessage) return w.live.nothingYet
  const age = now - Date.parse(d.lastMessage)
  if (!d.silent) return ago(d.lastMessage, now)
  return age < 2 * DAY ? w.live.silentHours(Math.max(1, Math.floor(age / HOUR))) : w.live.silentDays(Math.floor(age / DAY))
}

/** What needs the person, with its reason as far as that is known. */
export function troubleOf(d: LiveDevice, now: number): string | undefined {
  const t = w.live.trouble
  if (d.expires && d.keyState === 'expired') return t.expired(when(d.expires, now))
  if (d.silent && d.lastMessage) {
    if (d.keyState === 'none' && !d.gateway) return t.noKey
    const { battery } = d
    if (battery && battery.percent <= LOW_BATTERY && Date.parse(d.lastMessage) - Date.parse(battery.time) < HOUR) return t.empty(battery.percent, when(battery.time, now))
    return d.usualSilenceSeconds ? `${t.usually(spanText(d.usualSilenceSeconds * 1000))} ${t.silent}` : t.silent
  }
  if (d.counts.rejected > d.counts.read / 2) return t.unread
  return d.expires && Date.parse(d.expires) - now < KEY_WARNING ? t.expires(when(d.expires, now)) : undefined
}

/** The title of the page of all devices, and the sentence below it. */
export function headlineOf(all: LiveDevice[], now: number): [title: string, lead: string] {
  const t = w.live.titles
  const heard = all.filter((d) => d.lastMessage).sort((a, b) => Date.parse(b.lastMessage ?? '') - Date.parse(a.lastMessage ?? ''))
  const [own] = heard.filter((d) => isOwnTracker(d) && d.position).sort((a, b) => timeOf(b) - timeOf(a))
  const latest = own ?? heard[0]
  if (!latest?.lastMessage) return [t.none, w.live.private]
  if (findSubject(latest.app)) return [t.connected, w.live.lastMessage(ago(latest.lastMessage, now), '')]
  return [!own ? t.none : own.silent ? t.silent : t.telling, w.live.lastMessage(ago(latest.lastMessage, now), own?.position?.town ?? '')]
}

/** How many devices are connected, and how many have not sent anything yet. */
export function connectedText(all: LiveDevice[]): string {
  const connected = all.filter((d) => d.lastMessage || all.some((other) => other.gateway === d.id)).length
  const waiting = all.length - connected
  return [...(connected || !waiting ? [w.live.connected(connected)] : []), ...(waiting ? [w.live.waiting(waiting)] : [])].join(' ')
}

/** Why a record was left out, and what that means. */
export const reasonOf = (code: string): [name: string, meaning: string] => w.live.reasons[code] ?? w.add.reasons[code] ?? [words(code), '']

/** The dark modules of a QR code as the path of an SVG. */
export const qrPath = (rows: string[]): string => rows.flatMap((row, y) => [...row.matchAll(/1+/g)].map((run) => `M${run.index} ${y}h${run[0].length}v1H${run.index}z`)).join('')
