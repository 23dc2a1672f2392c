import { getJson, postJson, send } from './http'

export type IndexFix = 'rebuild' | 'add' | 'drop'
export type IndexAction = IndexFix | 'check' | 'advise'

export interface Index {
  name: string
  table: string
  type: string
  role: 'required' | 'optional' | 'custom'
  purpose: string
  definition: string
  status: 'valid' | 'available' | 'building' | 'inactive' | 'missing' | 'invalid' | 'changed' | 'leftover' | 'corrupt'
  bytes: number
  scans: number | null
  bloat: number | null
  backlog: number
}

export type Figures = Partial<Record<string, number>>

export interface Finding {
  code: string
  severity: 'problem' | 'advice' | 'note'
  index: string
  message: string
  detail: string
  fix: IndexFix | null
  figures: Figures
}

export interface IndexProgress {
  index: string
  phase: string
  share: number | null
}

export interface StatementGroup {
  command: string
  tables: string[]
  calls: number
  millis: number
  query_id: string
}

export interface IndexJob {
  id: string
  action: IndexAction
  state: 'running' | 'done' | 'failed' | 'cancelled'
  done: number
  total: number
  seconds: number
  progress: IndexProgress | null
  findings: Finding[]
  changes: { index: string; bytes_before: number; bytes_after: number }[]
  statements: StatementGroup[]
  error: string | null
}

export interface IndexOverview {
  indexes: Index[]
  findings: Finding[]
  statistics_since: string
  running: IndexProgress | null
  job: IndexJob | null
}

const JOBS = '/api/indexes/jobs'

export const indexOverview = () => getJson<IndexOverview>('/api/indexes')
export const indexJob = (id: string) => getJson<IndexJob>(`${JOBS}/${id}`)
export const startIndexJob = async (action: IndexAction, indexes: string[]) => (await (await postJson(JOBS, { action, indexes })).json()) as IndexJob
export const cancelIndexJob = (id: string) => send(`${JOBS}/${id}`, { method: 'DELETE' })
