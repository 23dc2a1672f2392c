import { getJson } from './http'
import { query } from './lake'
import type { ImportId } from './types'
import type { Schemas } from '../schema'

export type StatementPreview = Schemas['StatementPreview']

/** What a table of an import would give as a bank statement. */
export const previewStatement = (id: ImportId, path: string, options: Record<string, string>, signal: AbortSignal): Promise<StatementPreview> =>
  getJson(`/api/imports/${id}/statement${query({ ...options, path })}`, signal)
