import type { ResponseOf, Schemas } from '../schema'
import { getJson } from './http'
import { query } from './lake'

export type Played = Schemas['MostPlayed'][number]
export type Listening = ResponseOf<'/api/listening'>
export type ViewingProfiles = ResponseOf<'/api/viewing-profiles'>
export type TopList = 'artists' | 'tracks' | 'shows'

/** The ends of the period are instants. */
export interface ListeningRequest {
  from?: string | undefined
  to?: string | undefined
  place?: string | undefined
  zone: string
  limit: number
}

export const listening = (request: ListeningRequest, signal: AbortSignal) => getJson<Listening>(`/api/listening${query({ ...request })}`, signal)

export const listViewingProfiles = (signal: AbortSignal) => getJson<ViewingProfiles>('/api/viewing-profiles', signal)
