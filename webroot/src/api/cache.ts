import type { Schemas } from '../schema'
import { getJson, patchJson } from './http'

export type Shadow = Region['shadows'][number]
export type Minute = Region['history'][number]
export type RegionSettings = Schemas['RegionChange']
export type Region = Schemas['CacheRegion']
export type TestGroup = Schemas['CacheGroup']
export type Warmer = Schemas['CacheWarmer']
export type CacheNode = Schemas['Cache']['node']
export type CacheStatus = Schemas['Cache']
export type AnswerEvent = Explanation['events'][number]
export type Explanation = Schemas['CacheWhy']

export const LEVELS = ['local', 'bounded', 'strict'] as const

export const cacheStatus = () => getJson<CacheStatus>('/api/cache')
export const changeRegion = (name: string, change: RegionSettings) => patchJson<Region>(`/api/cache/regions/${encodeURIComponent(name)}`, change)
export const switchWarmer = (on: boolean) => patchJson<Warmer>('/api/cache/warmer', { on })
export const explainAnswer = (path: string, signal?: AbortSignal) => getJson<Explanation>(`/api/cache/why?path=${encodeURIComponent(path)}`, signal)
