import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import type { Point } from '../api/vitals'
import { decimal } from '../words/format'
import { PHASES } from './units'

export interface Plot {
  /** One per slot; undefined is a gap. */
  points: (Point | undefined)[]
  ticks: string[]
  /** Converts values to the unit of the axis. */
  factor: number
  /** The name of the colour of bars and lines. */
  hue: string
  width: number
  height: number
  onpoint: (slot: number | undefined) => void
  onopen: (slot: number) => void
}

const STACK = ['rem', 'light', 'deep'] as const

/** The font and colour of an axis inside an element. */
export function axisStyle(target: HTMLElement): uPlot.Axis {
  const style = getComputedStyle(target)
  return { stroke: style.getPropertyValue('--dim').trim(), font: `13px ${style.fontFamily}`, ticks: { show: false } }
}

/** Draws totals as bars, and means as a line with each slot's range behind it. Returns a function that removes the chart. */
export function drawPlot(target: HTMLElement, { points, ticks, factor, hue, width, height, onpoint, onopen }: Plot): () => void {
  const style = getComputedStyle(target)
  const colour = (name: string) => style.getPropertyValue(name).trim()
  const column = (field: 'value' | 'min' | 'max') => points.map((p) => (p ? p[field] * factor : null))
  const isTotal = points.some((p) => p?.total !== undefined)
  const axis = axisStyle(target)
  const stroke = colour(hue)
  // Bars of phases are drawn over the total, the tallest first, so that they look stacked.
  const stacked = points.some((p) => p?.phases) ? STACK : []
  const heights = stacked.map((_, i) => points.map((p) => (p?.phases ? stacked.slice(i).reduce((sum, phase) => sum + (p.phases?.[phase] ?? 0), 0) * factor : null)))
  const hidden = { show: false }
  const range = uPlot.paths.bars!({ size: [0.5, 14], disp: { y0: { unit: 1, values: () => column('min') }, y1: { unit: 1, values: () => column('max') } } })
  const series: uPlot.Series[] = isTotal
    ? [hue, ...stacked.map((phase) => PHASES[phase])].map((name) => ({ paths: uPlot.paths.bars!({ size: [0.72, 56] }), fill: colour(name), width: 0, points: hidden }))
    : [{ paths: range, fill: colour(hue.replace('town', 'home')), width: 0, points: hidden }, { paths: () => null, points: hidden }, { stroke, width: 2, spanGaps: false, points: { show: true, size: 7, fill: stroke } }]

  const plot = new uPlot(
    {
      width,
      height,
      padding: [12, 4, 0, 0],
      legend: hidden,
      cursor: { y: false, points: hidden, drag: { x: false, y: false } },
      scales: { x: { time: false, range: [-0.5, points.length - 0.5] }, y: isTotal ? { range: (_, __, max) => [0, max * 1.05 || 1] } : { range: (_, min, max) => padded(min, max) } },
      axes: [
        { ...axis, size: 28, grid: hidden, space: Math.max(...ticks.map((t) => t.length)) * 7 + 8, incrs: [1, 2, 3, 5, 10, 20], values: (_, at) => at.map((i) => ticks[i] ?? '') },
        { ...axis, size: 56, grid: { stroke: colour('--line'), width: 1 }, values: (_, at) => at.map((v) => decimal(v, 2)) },
      ],
      series: [{}, ...series],
      hooks: { setCursor: [(u) => onpoint(u.cursor.idx ?? undefined)] },
    },
    [points.map((_, i) => i), ...(isTotal ? [] : [column('max'), column('min')]), column('value'), ...heights],
    target,
  )
  plot.over.addEventListener('click', (e) => onopen(plot.posToIdx(e.clientX - plot.over.getBoundingClientRect().left)))
  return () => plot.destroy()
}

export function padded(min: number, max: number): [number, number] {
  const margin = Math.max((max - min) * 0.1, Math.abs(max) * 0.01) || 1
  return [min - margin, max + margin]
}
