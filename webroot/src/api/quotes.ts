import type { Schemas } from '../schema'
import { send } from './http'
import { readJson } from './json'
import type { SearchRequest } from './search'

export type Quote = Schemas['Quote']

/** The passages that answer the question of a search best. */
export async function findQuotes({ q, zone, kind, person, place, from, to }: SearchRequest, signal: AbortSignal): Promise<Quote[]> {
  const body = JSON.stringify({ q, zone, kind, person, place, from, to })
  const response = await send('/api/search/quotes', { method: 'POST', headers: { 'content-type': 'application/json' }, body, signal })
  return ((await readJson(response)) as { quotes: Quote[] }).quotes
}
