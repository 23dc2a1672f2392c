import type { ResponseOf } from '../schema'
import { loadFile } from './download'
import { getJson, postJson } from './http'

export type ExportProgress = ResponseOf<'/api/export/progress'>['exports'][number]

/** A URL that starts one export without a header, and the ID of its progress. */
export async function createExportLink(query: string): Promise<{ id: string; url: string }> {
  const { id, url } = (await (await postJson('/api/export/link', {})).json()) as ResponseOf<'/api/export/link', 'post'>
  return { id, url: `${url}&${query}` }
}

/** The progress of an export, unless it has not started or runs in another process. */
export const findExport = async (id: string, signal: AbortSignal): Promise<ExportProgress | undefined> =>
  (await getJson<ResponseOf<'/api/export/progress'>>('/api/export/progress', signal)).exports.find((one) => one.id === id)

/** A small export, in memory. */
export const loadExport = (query: string, signal: AbortSignal): Promise<Blob> => loadFile(`/api/export?${query}`, signal)
