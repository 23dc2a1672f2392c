import type { Schemas } from '../schema'
import { getJson } from './http'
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
  getJson<People>(`/api/people${query({ linked: 'true', q, sort, limit, offset, zone: viewerZone() })}`, signal)

export const aliases = (id: string, signal: AbortSignal) => getJson<LinkedPerson>(`${path(id)}/aliases`, signal)

export const history = (id: string, signal: AbortSignal) => getJson<History>(`${path(id)}/history${query({ zone: viewerZone() })}`, signal)

export const contact = (id: string, signal: AbortSignal) => getJson<Contact>(`${path(id)}?limit=1`, signal)
