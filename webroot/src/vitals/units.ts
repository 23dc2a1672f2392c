import type { Phase, Point, Series } from '../api/vitals'
import { decimal, spanText, words } from '../words/format'
import { locale } from '../words/locale'
import { w } from '../words'

/** The kinds that the Health page always charts if they have data. */
export const MAIN_KINDS = ['steps', 'heart_rate', 'sleep', 'weight']

/** Measurements of devices, surroundings or single workouts, which say little about a day. */
const NOT_DAILY = new Set(['battery', 'temperature', 'altitude', 'speed', 'cadence', 'power'])

/** The phases of sleep from the deepest up, each with the name of its colour. */
export const PHASES: Record<Phase, string> = { deep: '--town6', light: '--town0', rem: '--town4', awake: '--town1' }

const COLOURS: Record<string, string> = { heart_rate: '--town3', sleep: '--days3', weight: '--town9' }

/** The name of a kind's colour. */
export const colourOf = (kind: string): string => COLOURS[kind] ?? '--town8'

type Measured = Pick<Series, 'kind' | 'unit'>

/** How a value is shown: multiplied by `factor`, with at most `digits` decimals. */
interface Scale {
  factor: number
  unit: string
  digits: number
}

export function scaleOf({ kind, unit }: Measured): Scale {
  if (kind === 'sleep') return { factor: 1 / 3600, unit: 'h', digits: 1 }
  if (kind === 'distance') return locale.miles ? { factor: 1 / 1609.344, unit: 'mi', digits: 1 } : { factor: 0.001, unit: 'km', digits: 1 }
  if (kind === 'speed') return locale.miles ? { factor: 3.6 / 1.609344, unit: 'mph', digits: 1 } : { factor: 3.6, unit: 'km/h', digits: 1 }
  if (kind === 'weight' && locale.miles && locale.tag.endsWith('-US')) return { factor: 1 / 0.45359237, unit: 'lb', digits: 1 }
  if (unit === '1/min') return { factor: 1, unit: kind.endsWith('heart_rate') ? w.vitals.bpm : '/min', digits: 0 }
  return { factor: 1, unit: unit === '1' ? '' : unit, digits: kind === 'height' ? 2 : ['kg', '%', '°C', 'mmol/L'].includes(unit) ? 1 : 0 }
}

export function valueText(series: Measured, value: number): string {
  if (series.kind === 'sleep') return spanText(value * 1000)
  const { factor, unit, digits } = scaleOf(series)
  return decimal(value * factor, digits) + (unit && `\u00a0${unit}`)
}

/** The phases that a night has, in words. */
const phasesText = (phases: Record<Phase, number>): string =>
  (Object.keys(PHASES) as Phase[]).filter((phase) => phases[phase]).map((phase) => `${w.vitals.phases[phase]} ${spanText(phases[phase] * 1000)}`).join(', ')

/** What there is to say besides a point's value: its range, its total, or that it is time in bed. */
export function detailText(series: Measured, p: Point): string {
  const { factor, digits } = scaleOf(series)
  const [min, max] = [decimal(p.min * factor, digits), decimal(p.max * factor, digits)]
  const spread = p.total === undefined ? min !== max && `${min}–${valueText(series, p.max)}` : p.days > 1 && w.vitals.total(valueText(series, p.total), p.days)
  return [spread, p.phases && phasesText(p.phases), p.inBedDays && w.vitals.inBed(p.inBedDays, p.days)].filter(Boolean).join(', ')
}

export const kindName = (kind: string): string => (w.vitals.kinds as Record<string, string>)[kind] ?? words(kind)

/** The series that describe a day, the main ones first. */
export function ofDay(all: Series[]): Series[] {
  const rank = (s: Series) => (MAIN_KINDS.includes(s.kind) ? MAIN_KINDS.indexOf(s.kind) : MAIN_KINDS.length)
  return all.filter((s) => !NOT_DAILY.has(s.kind)).toSorted((a, b) => rank(a) - rank(b))
}
