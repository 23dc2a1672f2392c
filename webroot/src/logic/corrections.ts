import type { Correction, Mode, Place } from '../api/types'
import { w } from '../words'
import { clock, type DayNumber, dayOf, longDay } from '../words/format'
import { nameSource } from './coverage'
import { distance } from './geo'
import { ME } from './people'
import { sourceName } from './sources'

/** A correction in words, with what it is about. */
export interface Told {
  /** Words between stars are bold. */
  text: string
  /** The first and last day it is about, if it is about days. */
  days?: { from: DayNumber; to: DayNumber } | undefined
  place?: Place | undefined
  /** The user's own text, which is shown as it is. */
  quote?: string
  /** The IDs of the people it is about. */
  people?: string[]
}

/** A place is the one that a correction means if its middle is so near, in metres. */
const NEAR = 200
const DAY = 86_400_000

/** The day of an instant, by the clock of this browser. */
function localDay(at: unknown): DayNumber {
  const d = new Date(String(at))
  return Date.UTC(d.getFullYear(), d.getMonth(), d.getDate()) / DAY
}

const excerpt = (text: string): string => text.replace(/^(.{120}).+$/su, '$1…')

function placeAt(c: Correction, places: Place[]): Place | undefined {
  const at: [number, number] = [Number(c['lon']), Number(c['lat'])]
  let [best, metres]: [Place | undefined, number] = [undefined, NEAR]
  for (const place of places) {
    const d = distance(at, [place.lon, place.lat])
    if (d < metres) [best, metres] = [place, d]
  }
  return best
}

const readDays = (c: Correction): Told['days'] => (c.first_day && c.last_day ? { from: dayOf(c.first_day), to: dayOf(c.last_day) } : undefined)

/** An ID begins with the time of its record, as eight bytes in URL-safe Base64. */
function findPaymentDays(id: string): Told['days'] {
  const bytes = Uint8Array.from(atob(id.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0))
  const day = Math.floor(Number(new DataView(bytes.buffer).getBigInt64(0)) / DAY)
  return Number.isNaN(new Date(day * DAY).getTime()) ? undefined : { from: day, to: day }
}

/** The place of a home, with its period if that is open at one end. */
function describeHome(c: Correction, place: Place | undefined): string {
  const name = place?.name ?? `${c.lat}, ${c.lon}`
  const day = c.first_day ?? c.last_day
  return !day || readDays(c) ? name : `${name}, ${w.lifeEdits[c.first_day ? 'since' : 'until'](longDay(dayOf(day)))}`
}

/** Says a correction in one sentence. @param device gives the name of a device */
export function tell(c: Correction, places: Place[], device: (id: string) => string): Told {
  const say = w.settings.corrected
  const on = (first: unknown, last = first) => ({ from: localDay(first), to: localDay(last) })
  const place = 'lon' in c ? placeAt(c, places) : undefined
  switch (c.kind) {
    case 'name-place': return { text: say.name(String(c['name'])), place }
    case 'move-stay': return { text: say.place(place?.name ?? ''), days: on(c['at']), place }
    case 'retime-stay': return { text: say.times, days: on(c['at']) }
    case 'merge-stays': return { text: say.joined, days: on(c['first'], c['last']) }
    case 'split-stay': return { text: say.split, days: on(c['at']) }
    case 'hide-stay': return { text: say.hidden, days: on(c['at']) }
    case 'confirm-stay': return { text: say.confirmed(place?.name ?? ''), days: on(c['start'], c['end']), place }
    case 'carry-device': return { text: say.device(device(String(c['device']))), days: on(c['start'], c['end']) }
    case 'set-mode': return { text: say.mode(w.modeDetails[String(c['mode_detail'])] ?? w.modes[c['mode'] as Mode] ?? String(c['mode'])), days: on(c['at']) }
    case 'delete': return { text: say.deleted, days: on(c['start'], c['end']) }
    case 'prefer-payload': return { text: say.prefer(sourceName(String(c['source'])), w.settings.payloads[String(c['payload'])] ?? ''), days: 'at' in c ? on(c['at']) : undefined }
    case 'add-move': return { text: w.edit.listed.move(w.modeDetails[String(c['mode_detail'])] ?? w.modes[c['mode'] as Mode], Number(c['metres'])), days: on(c['start'], c['end']) }
    case 'choose-plays': return { text: w.listening.profiles.listed(c['profiles'] as string[], c['previews'] === true) }
    case 'disable-mode': return { text: w.edit.listed.modeOff(w.modes[c['mode'] as Mode]) }
    case 'retime-photo': {
      const day = dayOf(String(c['local_time']))
      return { text: w.photos.retimed(clock(`${String(c['local_time'])}Z`, 'UTC')), days: { from: day, to: day } }
    }
    case 'move-photo': return { text: w.photos.moved, place }
    case 'name-document': return { text: w.documents.edit[c.name ? 'named' : 'nameRemoved'], quote: c.name ?? '' }
    case 'date-document': return c.date ? { text: w.documents.edit.dated, quote: longDay(dayOf(c.date)) } : { text: w.documents.edit.dateRemoved }
    case 'mark-favourite':
    case 'unmark-favourite':
    case 'add-to-album':
    case 'remove-from-album': return { text: w.photos.filed[c.kind](c.photos?.length ?? 0) }
    case 'create-album':
    case 'rename-album':
    case 'delete-album': return { text: w.photos.albumEdits[c.kind], quote: c.name ?? '' }
    case 'exclude-points': {
      const points = c['points'] as { time: string }[]
      return { text: w.edit.listed.excluded(points.length), days: on(points[0]?.time, points.at(-1)?.time) }
    }
    case 'set-note': {
      const days = c['subject'] === 'place' ? undefined : { from: dayOf(String(c['date'] ?? c['first_day'])), to: dayOf(String(c['date'] ?? c['last_day'])) }
      return { text: c['text'] ? w.edit.listed.note : w.edit.listed.noteDeleted, quote: excerpt(String(c['text'])), days, place }
    }
    case 'link-person':
    case 'unlink-person': {
      const people = [String(c['person']), String(c['other'])].filter((id) => id !== ME)
      return { text: (c['person'] === ME ? w.people.own : w.people).listed[c.kind], people }
    }
    case 'link-payment':
    case 'unlink-payment': return { text: w.payments.links.listed[c.kind][c.link ?? 'transfer'], days: findPaymentDays(c.payment ?? '') }
    case 'set-birthday': return { text: c.birthday ? w.people.birthday.listed : w.people.birthday.listedRemoved, quote: c.birthday ?? '' }
    case 'set-source': return { text: w.coverage.listed(c.ended, c.interval), quote: nameSource(c.source ?? '') }
    case 'set-home':
    case 'dismiss-home': return { text: w.lifeEdits.listed[c.kind], quote: describeHome(c, place), days: readDays(c) }
    case 'name-trip':
    case 'add-trip':
    case 'merge-trips':
    case 'dismiss-trip': return { text: c.name === '' ? w.lifeEdits.titleRemoved : w.lifeEdits.listed[c.kind], quote: c.name ?? '', days: readDays(c) }
    default: return { text: say.unknown }
  }
}
