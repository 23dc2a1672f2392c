import type { ResponseOf } from '../schema'
import { getJson } from './http'

export type Reason = Trace['reason']
export type Span = Trace['spans'][number]
export type Trace = ResponseOf<'/api/traces/{id}'>
export type Traces = ResponseOf<'/api/traces'>

export const traces = () => getJson<Traces>('/api/traces')

export const trace = (id: string) => getJson<Trace>(`/api/traces/${encodeURIComponent(id)}`)
