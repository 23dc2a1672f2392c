import type { Schemas } from '../schema'
import { getJson } from './http'

export type PipelinePeriod = 'hour' | 'day' | 'month'
export type StageName = Stage['stage']
export type Figures = Schemas['StageFigures']
export type Step = Stage['history'][number]
export type Stage = Pipeline['stages'][number]
export type Pipeline = Schemas['Pipeline']

export const pipelineStatus = (period: PipelinePeriod) => getJson<Pipeline>(`/api/pipeline?period=${period}`)
