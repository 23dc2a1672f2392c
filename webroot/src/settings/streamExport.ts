import { createExportLink, type ExportProgress, findExport } from '../api/exports'
import { w } from '../words'
import { download } from './saveFile'

const POLL_MILLISECONDS = 400

/** Starts an export and waits for its end. The browser writes the file itself, so it continues when the wait is aborted. */
export async function streamExport(query: string, signal: AbortSignal, onprogress: (progress: ExportProgress) => void): Promise<ExportProgress> {
  const link = await createExportLink(query)
  download(link.url)
  let progress: ExportProgress | undefined
  while (!progress || progress.status === 'running') {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS))
    progress = (await findExport(link.id, signal)) ?? progress
    if (progress) onprogress(progress)
  }
  return progress
}

/** Says what went wrong; empty if nothing did. */
export function describeEnd({ status, problem, omittedFiles }: ExportProgress): string {
  const s = w.settings
  if (status === 'done') return omittedFiles > 0 ? s.exportOmitted(omittedFiles) : ''
  return status === 'failed' ? `${s.exportFailed} ${problem ?? ''}` : s.exportCancelled
}
