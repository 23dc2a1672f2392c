import { getJson } from './http'

export type PipelinePeriod = 'hour' | 'day' | 'month'
export type StageName = 'read' | 'validate' | 'transform' | 'enrich' | 'cache' | 'persist' | 'compact' | 'index' | 'days'

/** What a stage did in some time. Stages that work on days or log rows have no records and no rate. */
export interface Figures {
  records: number | null
  /** Records per second. */
  rate: number | null
  rejects: number
  batches: number
  latency_ms: number | null
  queue: number
}

export interface Step extends Figures {
  start: string
}

export interface Stage {
  path: 'import' | 'live'
  stage: StageName
  recent: Figures
  total: Figures
  /** Oldest first, without idle steps. */
  history: Step[]
}

export interface Pipeline {
  window_seconds: number
  from: string
  to: string
  step_seconds: number
  problem: string | null
  stages: Stage[]
}

export const pipelineStatus = (period: PipelinePeriod) => getJson<Pipeline>(`/api/pipeline?period=${period}`)
