import type { Note } from '../api/edits'
import { type DayNumber, dayOf } from '../words/format'
import { addYears, type Life, yearOf } from './life'

/** A day of an earlier year on which something happened: it has photos or a note, or ended away from home. */
export interface Memory {
  day: DayNumber
  yearsAgo: number
  /** How many days it lies after the anniversary, or before it if negative. */
  offset: number
  photos: number
  note: string | undefined
  isAway: boolean
}

/** What is known of all days. */
export interface MemorySources {
  life: Life | null
  photoDays: { day: string; count: number }[]
  notes: Note[]
}

/** How many days from the anniversary a day with photos may lie, if the date itself has none. */
const REACH = 3

/** Pictures count most, then the user's own words, then being away. */
const compareMemories = (a: Memory, b: Memory): number =>
  Number(b.photos > 0) - Number(a.photos > 0) || Math.abs(a.offset) - Math.abs(b.offset) || Number(!!b.note) - Number(!!a.note) || Number(b.isAway) - Number(a.isAway) || b.photos - a.photos || b.day - a.day

/** Lists the memories of a date, the best first. If none has photos, the nearest day with photos leads. */
export function listMemories({ life, photoDays, notes }: MemorySources, now: DayNumber): Memory[] {
  const photos = new Map(photoDays.map(({ day, count }) => [dayOf(day), count]))
  const texts = new Map(notes.flatMap((note) => (note.subject === 'day' ? [[dayOf(note.date), note.text] as const] : [])))
  const first = [...photos.keys(), ...texts.keys()].reduce((a, b) => Math.min(a, b), life?.first ?? now)
  const days: Memory[] = []
  for (let yearsAgo = 1; yearsAgo <= yearOf(now + REACH) - yearOf(first); yearsAgo++) {
    for (let offset = -REACH; offset <= REACH; offset++) {
      const day = addYears(now, -yearsAgo) + offset
      days.push({ day, yearsAgo, offset, photos: photos.get(day) ?? 0, note: texts.get(day), isAway: !!life?.hasTimeline && life.isAway(day) })
    }
  }
  return days
    .filter((memory) => memory.photos || (memory.offset === 0 && (!!memory.note || memory.isAway)))
    .sort(compareMemories)
    .filter((memory, rank) => memory.offset === 0 || rank === 0)
}
