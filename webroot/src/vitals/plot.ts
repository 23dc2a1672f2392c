import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import type { Point } from '../api/vitals'
import { decimal } from '../logic/format'

export interface Plot {
  /** One per slot; undefined is a gap. */
  points: (Point | undefined)[]
  ticks: string[]
  /** Converts values to the unit of the axis. */
  factor: number
  width: number
  height: number
  onpoint: (slot: number | undefined) => void
  onopen: (slot: number) => void
}

/** Draws totals as bars, and means as a line with each slot's range behind it. Returns a function that removes the chart. */
export function drawPlot(target: HTMLElement, { points, ticks, factor, width, height, onpoint, onopen }: Plot): () => void {
  const style = getComputedStyle(target)
  const colour = (name: string) => style.getPropertyValue(name).trim()
  const column = (field: 'value' | 'min' | 'max') => points.map((p) => (p ? p[field] * factor : null))
  const isTotal = points.some((p) => p?.total !== undefined)
  const axis: uPlot.Axis = { stroke: colour('--dim'), font: `13px ${style.fontFamily}`, ticks: { show: false } }
  const stroke = colour('--town8')
  const hidden = { show: false }
  const range = uPlot.paths.bars!({ size: [0.5, 14], disp: { y0: { unit: 1, values: () => column('min') }, y1: { unit: 1, values: () => column('max') } } })
  const series: uPlot.Series[] = isTotal
    ? [{ paths: uPlot.paths.bars!({ size: [0.72, 56] }), fill: stroke, width: 0, points: hidden }]
    : [{ paths: range, fill: colour('--home8'), width: 0, points: hidden }, { paths: () => null, points: hidden }, { stroke, width: 2, spanGaps: false, points: { show: true, size: 7, fill: stroke } }]

  const plot = new uPlot(
    {
      width,
      height,
      padding: [12, 4, 0, 0],
      legend: hidden,
      cursor: { y: false, points: hidden, drag: { x: false, y: false } },
      scales: { x: { time: false, range: [-0.5, points.length - 0.5] }, y: isTotal ? { range: (_, __, max) => [0, max * 1.05 || 1] } : { range: (_, min, max) => padded(min, max) } },
      axes: [
        { ...axis, size: 28, grid: hidden, space: Math.max(...ticks.map((t) => t.length)) * 9 + 6, incrs: [1, 2, 3, 5, 10, 20], values: (_, at) => at.map((i) => ticks[i] ?? '') },
        { ...axis, size: 56, grid: { stroke: colour('--line'), width: 1 }, values: (_, at) => at.map((v) => decimal(v, 2)) },
      ],
      series: [{}, ...series],
      hooks: { setCursor: [(u) => onpoint(u.cursor.idx ?? undefined)] },
    },
    [points.map((_, i) => i), ...(isTotal ? [] : [column('max'), column('min')]), column('value')],
    target,
  )
  plot.over.addEventListener('click', (e) => onopen(plot.posToIdx(e.clientX - plot.over.getBoundingClientRect().left)))
  return () => plot.destroy()
}

function padded(min: number, max: number): [number, number] {
  const margin = Math.max((max - min) * 0.1, Math.abs(max) * 0.01) || 1
  return [min - margin, max + margin]
}
