import { lastAt, type Run, runAt } from './gallery'
import { justify, type Row } from './justify'

/** A month in the grid, with the box of its heading in pixels. A short one may share its row with others. */
export interface Section extends Run {
  top: number
  left: number
  width: number
  isShort: boolean
}

export interface Line extends Row {
  top: number
}

export interface Layout {
  sections: Section[]
  lines: Line[]
  aspects: Float32Array
  height: number
}

export interface Box {
  left: number
  top: number
  width: number
  height: number
}

export const HEADING = 48
/** Rows are filled within blocks of at most so many photos, so that loading a page moves only the photos near it. */
export const BLOCK = 60
const GAP = 4
const MONTH_GAP = 20
/** A heading needs this width, but two months fit side by side even on a phone. */
const MIN_MONTH = 170
/** Firefox cannot lay out a taller element. */
const MAX_HEIGHT = 17_000_000

function monthsOf(days: Run[]): Run[] {
  const months: Run[] = []
  for (const { key, first, count } of days) {
    const last = months.at(-1)
    if (last?.key === key.slice(0, -3)) last.count += count
    else months.push({ key: key.slice(0, -3), first, count })
  }
  return months
}

/** The width that some photos take side by side, with the gap after each. */
function extent(aspects: Float32Array, from: number, to: number, height: number): number {
  let sum = 0
  for (let i = from; i < to; i++) sum += (aspects[i] ?? 1) * height + GAP
  return sum
}

/** Rows of about `size` pixels, by month. `aspects` has the shape of each photo. */
export function layoutOf(days: Run[], aspects: Float32Array, width: number, size: number): Layout {
  const sections: Section[] = []
  const lines: Line[] = []
  let height = 0
  for (const month of monthsOf(days)) {
    const natural = Math.max(Math.min(MIN_MONTH, Math.floor((width - MONTH_GAP) / 2)), extent(aspects, month.first, month.first + month.count, size) - GAP)
    const [before, shared] = [sections.at(-1), lines.at(-1)]
    const left = before?.isShort ? before.left + before.width + MONTH_GAP : Infinity
    if (before && shared && left + natural <= width) {
      sections.push({ ...month, top: before.top, left, width: natural, isShort: true })
      shared.count += month.count
      continue
    }
    const isShort = natural <= width
    sections.push({ ...month, top: height, left: 0, width: Math.min(natural, width), isShort })
    height += HEADING
    const blocks = isShort ? 1 : Math.ceil(month.count / BLOCK)
    for (let block = 0; block < blocks; block++) {
      const [from = 0, to = 0] = [block, block + 1].map((n) => month.first + Math.floor((n * month.count) / blocks))
      for (const row of isShort ? [{ first: 0, count: month.count, height: size }] : justify(aspects.subarray(from, to), width, size, GAP)) {
        lines.push({ first: from + row.first, count: row.count, height: row.height, top: height })
        height += row.height + GAP
      }
    }
  }
  return height > MAX_HEIGHT && size > 16 ? layoutOf(days, aspects, width, size * 0.8) : { sections, lines, aspects, height }
}

/** The months that start a row. */
export const rowStarts = (layout: Layout): Section[] => layout.sections.filter((section) => !section.left)

/** The row at a height. A heading belongs to the row above it. */
export const lineAt = (layout: Layout, y: number): Line | undefined => lastAt(layout.lines, y, (line) => line.top)

export function boxOf({ sections, lines, aspects }: Layout, index: number): Box {
  const { first = 0, top = 0, height = 0 } = runAt(lines, index) ?? {}
  const section = runAt(sections, index)
  return { left: (section?.left ?? 0) + extent(aspects, Math.max(first, section?.first ?? 0), index, height), top, width: (aspects[index] ?? 1) * height, height }
}

/** The photo in the row above (-1) or below (1) whose middle is nearest. */
export function neighbour(layout: Layout, index: number, step: -1 | 1): number {
  const own = runAt(layout.lines, index)
  const other = own && runAt(layout.lines, step < 0 ? own.first - 1 : own.first + own.count)
  if (!other || other === own) return index
  const middle = (i: number) => {
    const { left, width } = boxOf(layout, i)
    return left + width / 2
  }
  const distance = (i: number) => Math.abs(middle(i) - middle(index))
  return Array.from({ length: other.count }, (_, i) => other.first + i).reduce((best, i) => (distance(i) < distance(best) ? i : best))
}
