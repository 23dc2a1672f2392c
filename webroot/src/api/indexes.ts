import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, send } from './http'

export type IndexFix = NonNullable<Finding['fix']>
export type IndexAction = IndexJob['action']
export type Index = Schemas['Index']
export type Finding = Schemas['IndexFinding']
export type IndexProgress = Schemas['IndexProgress']
export type StatementGroup = IndexJob['statements'][number]
export type IndexJob = Schemas['IndexJob']
export type IndexOverview = ResponseOf<'/api/indexes'>

const JOBS = '/api/indexes/jobs'

export const indexOverview = () => getJson<IndexOverview>('/api/indexes')
export const indexJob = (id: string) => getJson<IndexJob>(`${JOBS}/${id}`)
export const startIndexJob = async (action: IndexAction, indexes: string[]) => (await (await postJson(JOBS, { action, indexes })).json()) as IndexJob
export const cancelIndexJob = (id: string) => send(`${JOBS}/${id}`, { method: 'DELETE' })
