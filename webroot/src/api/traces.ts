import { getJson } from './http'

export type Reason = 'slow' | 'failed' | 'import'

export interface TraceSummary {
  id: string
  trace_id: string
  name: string
  reason: Reason
  start: string
  millis: number
}

export interface Span {
  id: string
  parent: string | null
  name: string
  offset_millis: number
  /** Null if the span has not ended. */
  millis: number | null
  failed: boolean
  attributes: Record<string, string | number>
}

export interface Trace extends TraceSummary {
  spans: Span[]
  omitted_spans: number
}

export interface Traces {
  enabled: boolean
  slow_millis: number
  traces: TraceSummary[]
}

export const traces = () => getJson<Traces>('/api/traces')

export const trace = (id: string) => getJson<Trace>(`/api/traces/${encodeURIComponent(id)}`)
