import { type LonLat, offsetIn } from '../logic/geo'
import type { View } from '../logic/url'
import type { Cover, Disc } from './scene'

/** The sides of a disc on which its label can stand, the preferred one first, with their directions on the screen. */
const SIDES = {
  right: [1, 0], left: [-1, 0], below: [0, 1], above: [0, -1], 'above-right': [1, -1], 'below-right': [1, 1], 'above-left': [-1, -1], 'below-left': [-1, 1],
} as const
export type Side = keyof typeof SIDES

type Point = [x: number, y: number]
type Box = [left: number, top: number, right: number, bottom: number]
export interface Label {
  side: Side
  box: Box
}

/** What labels are placed on. `measure` gives the width of a text in pixels. */
export interface Canvas {
  view: View
  width: number
  height: number
  measure: (text: string) => number
}

export const FONT = "400 13px 'Inter Variable', sans-serif"
/** Between a disc and its label, in pixels. */
export const LABEL_GAP = 7
/** From this zoom on, rarely visited places have a label too. */
const RARE_ZOOM = 15
const LINE_HEIGHT = 16
/** Around a label, and the side of a cell of the grid that records where lines are, in pixels. */
const PADDING = 4

const overlap = (a: Box, b: Box): boolean => a[0] < b[2] && a[2] > b[0] && a[1] < b[3] && a[3] > b[1]

/** The part of a segment that lies on the canvas, as shares of its length (Liang and Barsky 1984). */
function clip(a: Point, b: Point, size: Point): [from: number, to: number] {
  let [from, to] = [0, 1]
  for (const axis of [0, 1] as const) {
    const length = b[axis] - a[axis] || 1e-9
    const [enters, leaves] = [-a[axis] / length, (size[axis] - a[axis]) / length]
    from = Math.max(from, Math.min(enters, leaves))
    to = Math.min(to, Math.max(enters, leaves))
  }
  return [from, to]
}

/** A function that counts the grid cells of a box through which a line runs. */
function lineCounter(lines: Point[][], width: number, height: number): (box: Box) => number {
  const cell = (pixel: number) => Math.floor(pixel / PADDING)
  const columns = cell(width) + 1
  const crossed = new Uint8Array(columns * (cell(height) + 1))
  for (const line of lines) {
    line.forEach((b, i) => {
      const a = line[i - 1] ?? b
      const [from, to] = clip(a, b, [width, height])
      const step = PADDING / 2 / Math.max(1, Math.hypot(b[0] - a[0], b[1] - a[1]))
      for (let t = from; t <= to; t += step) crossed[cell(a[1] + (b[1] - a[1]) * t) * columns + cell(a[0] + (b[0] - a[0]) * t)] = 1
    })
  }
  return ([left, top, right, bottom]) => {
    let count = 0
    for (let y = cell(top); y <= cell(bottom); y++) for (let x = cell(left); x <= cell(right); x++) count += crossed[y * columns + x] ?? 0
    return count
  }
}

function boxOn(side: Side, [x, y]: Point, radius: number, width: number): Box {
  const [dx, dy] = SIDES[side]
  const away = (radius + LABEL_GAP) / Math.hypot(dx, dy)
  const [left, top] = [x + dx * away + ((dx - 1) * width) / 2, y + dy * away + ((dy - 1) * LINE_HEIGHT) / 2]
  return [left, top, left + width, top + LINE_HEIGHT]
}

/**
 * Places the label of each visible disc, by disc id: clear of discs, covers and more important labels, inside the map, and on
 * as few lines as possible. A label for which no side is free is left out.
 */
export function placeLabels(discs: Disc[], lines: LonLat[][], { view, width, height, measure }: Canvas, covers: Cover[] = []): Map<string, Label> {
  const screen = (at: LonLat): Point => {
    const [x, y] = offsetIn(view, at)
    return [width / 2 + x, height / 2 + y]
  }
  const visible = discs
    .map((disc) => ({ disc, at: screen(disc.at) }))
    .filter(({ at: [x, y] }) => x >= 0 && x <= width && y >= 0 && y <= height)
    .sort((a, b) => a.disc.rank - b.disc.rank)
  const labels = new Map<string, Label>()
  if (!visible.length) return labels
  const taken = visible.map(({ disc: { radius }, at: [x, y] }): Box => [x - radius, y - radius, x + radius, y + radius])
  for (const { at, offset: [dx, dy], size } of covers) {
    const [x, y] = screen(at)
    taken.push([x + dx - size / 2, y + dy - size / 2, x + dx + size / 2, y + dy + size / 2])
  }
  const linesIn = lineCounter(lines.map((line) => line.map(screen)), width, height)
  const isInside = (box: Box) => box[0] >= PADDING && box[1] >= PADDING && box[2] <= width - PADDING && box[3] <= height - PADDING
  visible.forEach(({ disc, at }, own) => {
    if (!disc.name || (disc.isRare && view.zoom < RARE_ZOOM)) return
    const textWidth = measure(disc.name)
    const [best] = (Object.keys(SIDES) as Side[])
      .map((side) => ({ side, box: boxOn(side, at, disc.radius, textWidth) }))
      .filter(({ box }) => isInside(box) && !taken.some((other, i) => i !== own && overlap(box, other)))
      .map((label) => ({ label, cost: linesIn(label.box) }))
      .sort((a, b) => a.cost - b.cost)
    if (!best) return
    const [left, top, right, bottom] = best.label.box
    taken.push([left - PADDING, top - PADDING, right + PADDING, bottom + PADDING])
    labels.set(disc.id, best.label)
  })
  return labels
}
