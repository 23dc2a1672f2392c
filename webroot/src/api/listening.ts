import { getJson } from './http'
import { query } from './lake'

/** An artist, a track or a show. */
export interface Played {
  name: string
  /** The artist of a track. */
  artist?: string
  plays: number
  seconds: number
}

export type TopList = 'artists' | 'tracks' | 'shows'

/** What was played most. `plays` leaves out the skipped ones, and `seconds` those without a length. */
export interface Listening extends Record<TopList, Played[]>, Record<`total_${TopList}`, number> {
  plays: number
  seconds: number
  plays_without_length: number
  skipped: number
}

/** The ends of the period are instants. */
export interface ListeningRequest {
  from?: string | undefined
  to?: string | undefined
  place?: string | undefined
  zone: string
  limit: number
}

export const listening = (request: ListeningRequest, signal: AbortSignal) => getJson<Listening>(`/api/listening${query({ ...request })}`, signal)

/** The profiles of a Netflix account, and which of their plays are shown. */
export interface ViewingProfiles {
  chosen: boolean
  previews: boolean
  profiles: { name: string; plays: number; shown: boolean }[]
}

export const listViewingProfiles = (signal: AbortSignal) => getJson<ViewingProfiles>('/api/viewing-profiles', signal)
