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
  /** The average seconds of each sleep phase, if any were recorded. */
  phases?: Record<Phase, number>
}

export type Phase = 'deep' | 'light' | 'rem' | 'awake'

/** A night or nap. Times are UTC milliseconds, and durations are seconds. */
export interface Night extends Record<Phase, number> {
  date: string
  start: number
  end: number
  zone: string
  asleep: number
  /** Time asleep, or time in bed if no sleep was recorded. */
  counted: number
  phases: { phase: Phase | 'asleep' | 'in_bed'; start: number; end: number }[]
}

/** A kilometre or mile of a workout, or the rest at its end. `seconds` leaves out pauses. */
export interface Split {
  start: number
  end: number
  meters: number
  seconds: number
  averageHeartRate?: number
}

export type Curve = [time: number, value: number][]

export interface ListedWorkout extends Entry {
  sport: string
}

export interface Workout extends ListedWorkout {
  route: [time: number, lon: number, lat: number][]
  /** In metres per second. */
  speed: Curve
  heartRate: Curve
  altitude: Curve
  maxHeartRate?: number
  splits: Split[]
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
  get<{ workouts: ListedWorkout[]; next?: string }>('/workouts', { ...q, limit: '200' }, signal)

export const workout = (id: string, q: { unit: 'km' | 'mi'; zone: string }, signal?: AbortSignal) => get<Workout>(`/workouts/${encodeURIComponent(id)}`, q, signal)

/** The nights and naps that end from one local date to before another. */
export const sleepNights = async (q: { from: string; to: string; zone: string }, signal?: AbortSignal): Promise<Night[]> => (await get<{ nights: Night[] }>('/sleep', q, signal)).nights
