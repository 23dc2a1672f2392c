import type { Schemas } from '../schema'
import { getJson } from './http'
import { query } from './lake'

export type Topic = Schemas['Topic']
export type TopicSummary = Schemas['TopicSummary']
export type TopicRecord = TopicRecords['results'][number]
export type TopicRecords = Schemas['TopicRecords']

/** The ends of the period are instants. */
export type TopicFilter = Record<'from' | 'to' | 'zone' | 'service' | 'row', string | undefined>

export const listTopics = () => getJson<Schemas['Topics']>('/api/topics')

export const summariseTopic = (topic: Topic, filter: TopicFilter, signal: AbortSignal) => getJson<TopicSummary>(`/api/topics/${topic}${query(filter)}`, signal)

export const listTopicRecords = (topic: Topic, filter: TopicFilter & { limit?: number }, after: string | undefined, signal: AbortSignal) =>
  getJson<TopicRecords>(`/api/topics/${topic}/records${query({ ...filter, after })}`, signal)
