import { type DayNumber, monthNames } from '../words/format'
import { type Life, monthOf, shownYears, startOfYear, UNKNOWN, yearOf } from './life'

/**
 * How the days of a life lie on a ribbon. A day is `px` wide; rows are `row` apart. Nights away are blocks that are `high`,
 * the time at home is a band that is `low`. All in pixels.
 */
export interface Layout {
  /** Column and row of a day. */
  place(day: DayNumber): [column: number, row: number]
  /** The first day of a row. */
  start(row: number): DayNumber
  px: number
  row: number
  low: number
  high: number
  left: number
  top: number
  /** Space between neighbours. */
  gap: number
  /** Whether each night has its own cell. */
  cells: boolean
}

const DAY = 86_400_000

/** Column of a day in a year. 29 February keeps its own, so that 1 March stands beneath 1 March. */
export function yearColumn(day: DayNumber): number {
  const d = new Date(day * DAY)
  return (Date.UTC(2016, d.getUTCMonth(), d.getUTCDate()) - Date.UTC(2016, 0, 1)) / DAY
}

/** Below this width of a day, in pixels, the names of all months have no room. */
const ALL_MONTHS = 0.9

/** Where the names of the months stand above a row that shows a year, in pixels from its beginning. `px`: width of a day. */
export const monthAxis = (px: number): { name: string; x: number }[] =>
  monthNames()
    .map((name, month) => ({ name, x: yearColumn(Date.UTC(2016, month, 1) / 86_400_000) * px }))
    .filter((_, month) => px >= ALL_MONTHS || month % 3 === 0)

/** Column of a day in a month, so that weekdays stand beneath each other. */
export function weekColumn(day: DayNumber, firstWeekday: number): number {
  const d = new Date(day * DAY)
  const before = (new Date(Date.UTC(d.getUTCFullYear(), d.getUTCMonth(), 1)).getUTCDay() - firstWeekday + 7) % 7
  return before + d.getUTCDate() - 1
}

/** Days that follow each other in one row, all in the same town. */
export interface Run {
  first: DayNumber
  days: number
  town: number
  away: boolean
  /** Whether its days have no town, but photos or messages. */
  hasEntries: boolean
  x: number
  width: number
  /** Middle of the row. */
  y: number
  height: number
}

/** The days from `from` to `to` as runs, cut where the row changes. */
export function runs(life: Life, from: DayNumber, to: DayNumber, l: Layout): Run[] {
  const out: Run[] = []
  let [first, row] = [0, -1]
  for (let day = from; day <= to; day++) {
    const town = life.night(day)
    const away = life.isAway(day)
    const [column, r] = l.place(day)
    if (r < 0) continue
    const hasEntries = town === UNKNOWN && life.isOther(day)
    const before = out.at(-1)
    if (before && r === row && before.town === town && before.away === away && before.hasEntries === hasEntries) {
      before.days++
      // Not the number of days: in most years the column of 29 February is empty.
      before.width = Math.max((column - first + 1) * l.px - l.gap, 0.5)
    } else {
      first = column
      out.push({
        first: day, days: 1, town, away, hasEntries, x: l.left + column * l.px, width: Math.max(l.px - l.gap, 0.5),
        y: l.top + r * l.row + l.row / 2, height: away ? l.high : l.low,
      })
    }
    row = r
  }
  return out
}

const round = (n: number): string => String(Math.round(n * 100) / 100)

/** A rectangle as part of an SVG path. */
export function box(x: number, y: number, width: number, height: number, radius = 0): string {
  const r = Math.min(radius, width / 3, height / 2)
  if (r < 0.5) return `M${round(x)} ${round(y)}h${round(width)}v${round(height)}h${round(-width)}z`
  const [w, h, a] = [round(width - 2 * r), round(height - 2 * r), round(r)]
  return `M${round(x + r)} ${round(y)}h${w}a${a} ${a} 0 0 1 ${a} ${a}v${h}a${a} ${a} 0 0 1-${a} ${a}h-${w}a${a} ${a} 0 0 1-${a}-${a}v-${h}a${a} ${a} 0 0 1 ${a}-${a}z`
}

/** Days that are narrower than this touch each other. In pixels. */
const APART = 2

/** A stroke for each of some days, ascending, as an SVG path. */
export function strokes(days: DayNumber[], l: Layout): string {
  const out: { column: number; row: number; width: number }[] = []
  days.forEach((day, i) => {
    const [column, row] = l.place(day)
    const before = out.at(-1)
    const follows = before?.row === row && days[i - 1] === day - 1
    // In most years the column of 29 February is empty.
    if (follows) before.width = column - before.column
    if (follows && l.px < APART) before.width++
    else out.push({ column, row, width: 1 })
  })
  return out.map((s) => box(l.left + s.column * l.px, l.top + s.row * l.row + (l.row - l.low) / 2, s.width * l.px - (l.px < APART ? 0 : 1), l.low)).join('')
}

/** What is drawn: one path for each colour, so that thirty years are a few elements. */
interface Drawing {
  /** Paths by CSS colour. */
  bands: [colour: string, path: string][]
  blocks: [colour: string, path: string][]
  unknown: string
  cuts: string
  names: { x: number; y: number; text: string; colour: string; halo: string }[]
}

/** Draws runs. @param width the width of a name in pixels; without it no names are drawn */
export function draw(life: Life, all: Run[], l: Layout, width?: (text: string) => number): Drawing {
  const bands = new Map<string, string>()
  const blocks = new Map<string, string>()
  const add = (to: Map<string, string>, colour: string, path: string) => to.set(colour, (to.get(colour) ?? '') + path)
  const out: Drawing = { bands: [], blocks: [], unknown: '', cuts: '', names: [] }
  let lastHome = ''
  for (const r of all) {
    const [top, town] = [r.y - r.height / 2, life.towns[r.town]]
    if (r.town === UNKNOWN || !town) {
      if (r.hasEntries) add(bands, 'var(--edge)', box(r.x, top, r.width, r.height))
      else out.unknown += box(r.x, top, r.width, r.height)
      continue
    }
    const colour = `var(--town${town.hue})`
    const calm = `var(--home${town.hue})`
    if (r.away) add(blocks, colour, box(r.x, top, r.width, r.height, 2))
    else {
      add(bands, calm, box(r.x, top, r.width, r.height))
      add(bands, colour, box(r.x, top + r.height - 1.5, r.width, 1.5))
    }
    let named = 0
    const isNew = r.away || lastHome !== town.name
    if (width && isNew && width(town.name) + 8 < r.width) {
      named = width(town.name) + 6
      if (!r.away) lastHome = town.name
      out.names.push({ x: r.x + 5, y: r.y + (r.away ? 4.3 : 3.6), text: town.name, colour: r.away ? `var(--on-town${town.hue})` : 'var(--text)', halo: r.away ? colour : calm })
    }
    if (l.cells) for (let k = 1; k < r.days; k++) if (k * l.px > named) out.cuts += `M${round(r.x + k * l.px - 0.5)} ${round(top)}v${round(r.height)}`
  }
  out.bands = [...bands]
  out.blocks = [...blocks]
  return out
}

/** The greatest height of the rows of years, in pixels. */
const TALLEST = 440

/** One row a year, from 1 January to 31 December. The more years, the thinner the rows. A year that is left out has the row -1. */
export function yearsLayout(life: Pick<Life, 'first' | 'last'> & { years?: number[] }, width: number, height: number): Layout & { rows: number; names: boolean } {
  const firstYear = yearOf(life.first)
  const years = life.years ?? shownYears(firstYear, yearOf(life.last), new Set())
  const rows = years.length
  const row = Math.max(Math.min(10, TALLEST / rows), Math.min(24, height / rows))
  const px = width / 366
  return {
    place: (day) => [yearColumn(day), years.indexOf(yearOf(day))],
    start: (r) => startOfYear(years[r] ?? (r < 0 ? firstYear + r : yearOf(life.last) + 1)),
    px, row, rows, low: row * (rows > 11 ? 0.62 : 14 / 24), high: row * (20 / 24), left: 48, top: 20,
    gap: px > 5 ? 1 : 0.5, cells: false, names: row >= 15,
  }
}

/** One row a month of a year, weekdays beneath each other. */
export function monthsLayout(year: number, width: number, row: number, firstWeekday: number): Layout {
  return {
    place: (day) => [weekColumn(day, firstWeekday), monthOf(day)],
    start: (r) => Date.UTC(year, r, 1) / DAY,
    px: width / 37, row, low: row - 8, high: row - 4, left: 38, top: 0, gap: 1, cells: width / 37 > 14,
  }
}

/** All days in one row. */
export function lineLayout(from: DayNumber, to: DayNumber, width: number): Layout {
  return { place: (day) => [day - from, 0], start: () => from, px: width / (to - from + 1), row: 24, low: 14, high: 20, left: 0, top: 0, gap: 0, cells: false }
}

/** The day at a position in pixels, or undefined if there is none. */
export function dayAt(life: Life, l: Layout, x: number, y: number): DayNumber | undefined {
  const [column, row] = [Math.floor((x - l.left) / l.px), Math.floor((y - l.top) / l.row)]
  for (let day = l.start(row); day <= life.last; day++) {
    const [c, r] = l.place(day)
    if (r !== row || c > column) return undefined
    if (c === column) return life.has(day) ? day : undefined
  }
  return undefined
}

/** The outline around some days that may lie in several rows, as an SVG path. */
export function outline(l: Layout, from: DayNumber, to: DayNumber, columns: number): string {
  const [[c0, r0], [c1, r1]] = [l.place(from), l.place(to)]
  const x = (column: number) => round(l.left + column * l.px)
  const y = (row: number) => round(l.top + row * l.row)
  if (r0 === r1) return box(l.left + c0 * l.px, l.top + r0 * l.row, (c1 - c0 + 1) * l.px, l.row)
  return `M${x(c0)} ${y(r0)}H${x(columns)}V${y(r1)}H${x(c1 + 1)}V${y(r1 + 1)}H${x(0)}V${y(r0 + 1)}H${x(c0)}z`
}
