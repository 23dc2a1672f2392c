import type { Schemas } from '../schema'
import { getJson, send } from './http'
import { query } from './lake'
import { viewerZone } from './photos'

export type People = Schemas['PeoplePage']
export type ListedPerson = Schemas['ListedPerson']
export type LinkedPerson = Schemas['LinkedPerson']
export type Alias = Schemas['Alias']
export type History = Schemas['PersonHistory']
export type Contact = Schemas['Person']
export type Order = 'name' | 'recent' | 'frequent'

const path = (id: string): string => `/api/people/${encodeURIComponent(id)}`

export const people = (q: string, sort: Order, limit: number, offset: number, signal: AbortSignal) =>
  getJson<People>(`/api/people${query({ q, sort, limit, offset, zone: viewerZone() })}`, signal)

export const aliases = (id: string, signal: AbortSignal) => getJson<LinkedPerson>(`${path(id)}/aliases`, signal)

export const history = (id: string, signal: AbortSignal) => getJson<History>(`${path(id)}/history${query({ zone: viewerZone() })}`, signal)

/** Undefined if no photo marks the person's face. */
export async function portrait(id: string, signal: AbortSignal): Promise<Blob | undefined> {
  const response = await send(`${path(id)}/portrait`, { signal })
  return response.status === 204 ? undefined : response.blob()
}

export const contact = (id: string, signal: AbortSignal) => getJson<Contact>(`${path(id)}?limit=1`, signal)
