import type { ResponseOf, Schemas } from '../schema'
import { hereOn, today } from '../words/format'
import { locale } from '../words/locale'
import { getJson, send } from './http'

export type AnswerOutcome = ResponseOf<'/api/answers'>
export type Answer = Schemas['HistoryAnswer']
export type HistoryQuery = Schemas['HistoryQuery']
export type RecordRow = Schemas['AnswerRecordRow']
export type GroupRow = Schemas['AnswerGroupRow']
export type AnswerRow = GroupRow | RecordRow

export const MAX_ROWS = 1000

function formatParameters(values: object): URLSearchParams {
  return new URLSearchParams(Object.entries({ ...values, zone: hereOn(today()).zone }).map(([name, value]) => [name, name === 'sides' || name === 'related' ? JSON.stringify(value) : String(value)]))
}

export const fetchAnswer = (query: HistoryQuery & { offset?: number; limit?: number }, signal: AbortSignal) =>
  getJson<AnswerOutcome>(`/api/answers?${formatParameters(query)}`, signal)

export const fetchAnswerCsv = async (query: HistoryQuery): Promise<Blob> => (await send(`/api/answers?${formatParameters({ ...query, format: 'csv' })}`)).blob()

export const fetchSuggestions = async (): Promise<string[]> =>
  (await getJson<ResponseOf<'/api/answers/suggestions'>>(`/api/answers/suggestions?${formatParameters({ language: locale.tag.slice(0, 2) })}`)).questions
