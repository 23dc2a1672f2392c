import type { Figures, Pipeline, Stage, Step } from '../api/pipeline'
import { millis } from '../logic/cache'
import { count, decimal } from '../words/format'

export const METRICS = ['rate', 'queue', 'latency_ms', 'rejects'] as const
export type Metric = (typeof METRICS)[number]

/** The time that a history covers. */
export type Axis = Pick<Pipeline, 'from' | 'to' | 'step_seconds'>

/** A value with its unit; a dash if the stage has none. */
export function valueText(metric: Metric, value: number | null): string {
  if (value === null) return '–'
  if (metric === 'latency_ms') return value < 0.1 ? `<${millis(0.1)}` : millis(value)
  if (metric !== 'rate') return count(value)
  if (value > 0 && value < 0.01) return `<${decimal(0.01, 2)}/s`
  return `${value === 0 || value >= 10 ? count(value) : decimal(value, value < 1 ? 2 : 1)}/s`
}

export const isActive = (figures: Figures): boolean => figures.batches > 0 || figures.queue > 0 || Boolean(figures.records)

export const peak = (history: Step[], metric: Metric): number => Math.max(0, ...history.map((step) => step[metric] ?? 0))

/** Which paths were active in the last minute. */
export function activity(stages: Stage[]): 'idle' | 'import' | 'live' | 'both' {
  const busy = (path: Stage['path']) => stages.some((stage) => stage.path === path && isActive(stage.recent))
  if (busy('import')) return busy('live') ? 'both' : 'import'
  return busy('live') ? 'live' : 'idle'
}

/** Where a step is drawn. It is at least two pixels wide, so that a single minute of a day is visible. */
export function place(step: Step, axis: Axis, width: number): { x: number; width: number } {
  const from = Date.parse(axis.from)
  const scale = width / (Date.parse(axis.to) - from)
  const slot = axis.step_seconds * 1000 * scale
  const barWidth = Math.max(2, slot > 4 ? slot - 1 : slot)
  return { x: Math.min((Date.parse(step.start) - from) * scale, width - barWidth), width: barWidth }
}

/** An SVG path with one bar for each step that has a value. */
export function bars(history: Step[], metric: Metric, axis: Axis, width: number, height: number): string {
  const top = peak(history, metric)
  return history
    .filter((step) => step[metric])
    .map((step) => {
      const bar = place(step, axis, width)
      const barHeight = Math.max(2, ((step[metric] ?? 0) / top) * height)
      return `M${bar.x.toFixed(1)} ${height}v-${barHeight.toFixed(1)}h${bar.width.toFixed(1)}V${height}z`
    })
    .join('')
}

/** The index of the step that is drawn nearest to a position, or -1 if there are none. */
export function nearest(history: Step[], axis: Axis, width: number, x: number): number {
  const distances = history.map((step) => {
    const bar = place(step, axis, width)
    return Math.abs(bar.x + bar.width / 2 - x)
  })
  return distances.indexOf(Math.min(...distances))
}
