import type { ResponseOf } from '../schema'
import { getJson } from './http'

export type Interval = 'day' | 'month' | 'year'
export type VitalKind = ResponseOf<'/api/vitals'>['kinds'][number]
export type Point = Series['points'][number]
export type Night = ResponseOf<'/api/vitals/sleep'>['nights'][number]
export type Split = Workout['splits'][number]
export type ListedWorkout = ResponseOf<'/api/vitals/workouts'>['workouts'][number]
export type Workout = ResponseOf<'/api/vitals/workouts/{id}'>
export type Series = ResponseOf<'/api/vitals/series'>['series'][number]
export type Phase = 'deep' | 'light' | 'rem' | 'awake'
export type Curve = [time: number, value: number][]

const get = <T>(path: string, values: Record<string, string | undefined>, signal?: AbortSignal) =>
  getJson<T>(`/api/vitals${path}?${new URLSearchParams(Object.entries(values).flatMap(([name, value]) => (value ? [[name, value]] : [])))}`, signal)

export const vitalKinds = async (zone: string, signal?: AbortSignal): Promise<VitalKind[]> => (await get<ResponseOf<'/api/vitals'>>('', { zone }, signal)).kinds

/** The days with measurements, newest first. */
export const measuredDays = async (zone: string): Promise<string[]> => (await get<ResponseOf<'/api/vitals/days'>>('/days', { zone })).days

/** One kind, or all kinds, from one local date to before another. */
export const vitalSeries = async (q: { kind?: string; from: string; to: string; by?: Interval; zone: string }, signal?: AbortSignal): Promise<Series[]> =>
  (await get<ResponseOf<'/api/vitals/series'>>('/series', q, signal)).series

export const workouts = (q: { from: string; to: string; zone: string; after: string | undefined }, signal?: AbortSignal) =>
  get<ResponseOf<'/api/vitals/workouts'>>('/workouts', { ...q, limit: '50' }, signal)

export const workout = (id: string, q: { unit: 'km' | 'mi'; zone: string }, signal?: AbortSignal) => get<Workout>(`/workouts/${encodeURIComponent(id)}`, q, signal)

/** The nights and naps that end from one local date to before another. */
export const sleepNights = async (q: { from: string; to: string; zone: string }, signal?: AbortSignal): Promise<Night[]> => (await get<ResponseOf<'/api/vitals/sleep'>>('/sleep', q, signal)).nights
