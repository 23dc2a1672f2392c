import { getJson } from './http'
import type { Table } from './types'

/** Consecutive points that the timeline ignores. `end` is the time of the last one. */
export interface Outlier {
  start: string
  end: string
  lon: number
  lat: number
  points: number
  reason: string
  text: string
}

/** What a note is attached to. */
export type NoteAnchor = { subject: 'day'; date: string } | { subject: 'place'; lon: number; lat: number } | { subject: 'trip'; first_day: string; last_day: string }

/** The current version of a note. `place` is the place that is at its position now. */
export type Note = NoteAnchor & { id: string; text: string; place?: { id: string } }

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
  (await pages<{ outliers: Outlier[]; next?: string }>('/api/outliers', { from, to }, signal)).flatMap((page) => page.outliers)

export const notes = async (signal?: AbortSignal): Promise<Note[]> =>
  (await pages<{ notes: Note[]; next?: string }>('/api/notes', { limit: '10000' }, signal)).flatMap((page) => page.notes)

/** All points of a period, page by page. */
export const pointPages = (from: string, to: string, signal?: AbortSignal): Promise<Table[]> =>
  pages<Table & { next: string | null }>('/api/points', { from, to, limit: '50000' }, signal)
