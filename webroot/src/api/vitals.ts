import { getJson } from './http'
import type { Entry } from './types'

export type Interval = 'day' | 'month' | 'year'

/** A kind of health data, with its first and last local day. */
export interface VitalKind {
  kind: string
  first: string
  last: string
}

/** A day, month or year that has data. `value` is the day's total or mean, averaged over `days`. */
export interface Point {
  date: string
  days: number
  value: number
  min: number
  max: number
  /** Only for counters and sleep. */
  total?: number
  /** Days that count time in bed because no sleep was recorded. */
  inBedDays?: number
}

export interface Series {
  kind: string
  unit: string
  points: Point[]
}

const get = <T>(path: string, values: Record<string, string | undefined>, signal?: AbortSignal) =>
  getJson<T>(`/api/vitals${path}?${new URLSearchParams(Object.entries(values).flatMap(([name, value]) => (value ? [[name, value]] : [])))}`, signal)

export const vitalKinds = async (zone: string, signal?: AbortSignal): Promise<VitalKind[]> => (await get<{ kinds: VitalKind[] }>('', { zone }, signal)).kinds

/** The days with measurements, newest first. */
export const measuredDays = async (zone: string): Promise<string[]> => (await get<{ days: string[] }>('/days', { zone })).days

/** One kind, or all kinds, from one local date to before another. */
export const vitalSeries = async (q: { kind?: string; from: string; to: string; by?: Interval; zone: string }, signal?: AbortSignal): Promise<Series[]> =>
  (await get<{ series: Series[] }>('/series', q, signal)).series

export const workouts = (q: { from: string; to: string; zone: string; after: string | undefined }, signal?: AbortSignal) =>
  get<{ workouts: Entry[]; next?: string }>('/workouts', q, signal)
