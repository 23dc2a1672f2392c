import type { PageRequest, PhotoDays } from '../api/photos'
import { dayOf, isoOf } from './format'

/** Consecutive photos of a list: those of a day or a month, or the undated ones, whose key is empty. */
export interface Run {
  key: string
  first: number
  count: number
}

/** A month in the grid. `top` is that of its heading, in pixels. */
export interface Section extends Run {
  top: number
}

export interface Layout {
  sections: Section[]
  columns: number
  /** The width and height of a tile with its gap. */
  pitch: number
  height: number
}

export const PAGE_SIZE = 200
export const HEADING = 48
/** Firefox cannot lay out a taller element. */
const MAX_HEIGHT = 17_000_000

/** The last item that starts at or before a value, or the first item. */
export function lastAt<T>(items: T[], value: number, start: (item: T) => number): T | undefined {
  let [low, high] = [0, items.length - 1]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (start(items[middle] as T) <= value) low = middle
    else high = middle - 1
  }
  return items[low]
}

export const runAt = <T extends Run>(runs: T[], index: number): T | undefined => lastAt(runs, index, (run) => run.first)

/** The days of a list in its order. Undated photos come last. */
export function dayRuns({ days, undated }: PhotoDays, newestFirst: boolean): Run[] {
  let next = 0
  return [...(newestFirst ? days : days.toReversed()), { day: '', count: undated }]
    .filter(({ count }) => count > 0)
    .map(({ day, count }) => ({ key: day, first: (next += count) - count, count }))
}

/** The requests for a page. They name its days, so that the server need not skip everything before them. */
export function requestsFor(runs: Run[], page: number): PageRequest[] {
  const from = page * PAGE_SIZE
  const undated = runs.find((run) => !run.key)
  const datedEnd = Math.min(from + PAGE_SIZE, undated?.first ?? Infinity)
  const [first, last] = [runAt(runs, from), runAt(runs, datedEnd - 1)]
  const requests: PageRequest[] = []
  if (first?.key && last) {
    const [oldest = '', newest = ''] = [first.key, last.key].sort()
    requests.push({ from: oldest, to: isoOf(dayOf(newest) + 1), skip: from - first.first, limit: datedEnd - from })
  }
  if (undated && undated.first < from + PAGE_SIZE) {
    requests.push({ undated: true, skip: Math.max(0, from - undated.first), limit: from + PAGE_SIZE - Math.max(from, undated.first) })
  }
  return requests
}

/** Square tiles of at least `size` pixels, by month. */
export function layoutOf(days: Run[], width: number, size: number): Layout {
  const sections: Section[] = []
  for (const { key, first, count } of days) {
    const last = sections.at(-1)
    if (last?.key === key.slice(0, -3)) last.count += count
    else sections.push({ key: key.slice(0, -3), first, count, top: 0 })
  }
  const columns = Math.max(2, Math.floor(width / size))
  const pitch = width / columns
  let height = 0
  for (const section of sections) {
    section.top = height
    height += HEADING + Math.ceil(section.count / columns) * pitch
  }
  return height > MAX_HEIGHT && size > 16 ? layoutOf(days, width, size * 0.8) : { sections, columns, pitch, height }
}

export const sectionAt = (layout: Layout, y: number): Section | undefined => lastAt(layout.sections, y, (section) => section.top)

/** The first photo of the row at a height. */
export function indexAt(layout: Layout, y: number): number {
  const section = sectionAt(layout, y)
  if (!section) return 0
  const row = Math.max(0, Math.floor((y - section.top - HEADING) / layout.pitch))
  return section.first + Math.min(row, Math.ceil(section.count / layout.columns) - 1) * layout.columns
}

/** The top left corner of a tile. */
export function positionOf({ sections, columns, pitch }: Layout, index: number): [x: number, y: number] {
  const { first = 0, top = 0 } = runAt(sections, index) ?? {}
  return [((index - first) % columns) * pitch, top + HEADING + Math.floor((index - first) / columns) * pitch]
}

/** The photo in the row above (-1) or below (1), as near as possible to the same column. */
export function neighbour(layout: Layout, index: number, step: -1 | 1): number {
  const [x, y] = positionOf(layout, index)
  const row = indexAt(layout, step < 0 ? y - HEADING - 1 : y + layout.pitch + 1)
  const section = runAt(layout.sections, row)
  return section ? Math.min(row + Math.round(x / layout.pitch), section.first + section.count - 1) : index
}
