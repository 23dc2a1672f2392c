import type { Schemas } from '../schema'
import { getJson, putJson } from './http'

export type NameSuggestions = Schemas['NameSuggestions']
export type StreetLabels = Schemas['StreetLabels']

export const suggestNames = (place: string): Promise<NameSuggestions> => getJson(`/api/places/${place}/suggestions`)

export const readStreetLabels = (): Promise<StreetLabels> => getJson('/api/street-labels')

/** An empty host withdraws the consent. */
export const allowStreetLookups = (tileServer: string): Promise<StreetLabels> => putJson('/api/street-labels', { tileServer })
