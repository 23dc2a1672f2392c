import type { ExportProgress } from '../logic/exports'
import { getJson, postJson, send } from './http'

/** A URL that starts one export without a header, and the ID of its progress. */
export async function createExportLink(query: string): Promise<{ id: string; url: string }> {
  const { id, url } = (await (await postJson('/api/export/link', {})).json()) as { id: string; url: string }
  return { id, url: `${url}&${query}` }
}

/** The progress of an export, unless it has not started or runs in another process. */
export const findExport = async (id: string, signal: AbortSignal): Promise<ExportProgress | undefined> =>
  (await getJson<{ exports: ExportProgress[] }>('/api/export/progress', signal)).exports.find((one) => one.id === id)

/** A small export, in memory. */
export const loadExport = async (query: string, signal: AbortSignal): Promise<Blob> => (await send(`/api/export?${query}`, { signal })).blob()
