import type { Schemas } from '../schema'
import { getJson } from './http'
import type { Table } from './types'

export type Outlier = Schemas['Outliers']['outliers'][number]
export type Note = Schemas['Notes']['notes'][number]
export type NoteAnchor = Schemas['NoteAnchor']

type Query = Record<string, string>

async function pages<T extends { next?: string | null }>(path: string, query: Query, signal?: AbortSignal): Promise<T[]> {
  const found: T[] = []
  for (let after: string | null | undefined, more = true; more; more = !!after) {
    const page = await getJson<T>(`${path}?${new URLSearchParams({ ...query, ...(after && { after }) }).toString()}`, signal)
    found.push(page)
    after = page.next
  }
  return found
}

export const outliers = async (from: string, to: string, signal?: AbortSignal): Promise<Outlier[]> =>
  (await pages<Schemas['Outliers']>('/api/outliers', { from, to }, signal)).flatMap((page) => page.outliers)

export const notes = async (signal?: AbortSignal): Promise<Note[]> =>
  (await pages<Schemas['Notes']>('/api/notes', { limit: '10000' }, signal)).flatMap((page) => page.notes)

/** All points of a period, page by page. */
export const pointPages = (from: string, to: string, signal?: AbortSignal): Promise<Table[]> =>
  pages<Schemas['Points']>('/api/points', { from, to, limit: '50000' }, signal)
