import { getJson, postJson } from './http'

/** What happens to uploaded files that contain the deleted positions. */
export type OriginalsPolicy = 'auto' | 'keep' | 'drop'

export interface AffectedFile {
  name: string
  bytes: number
  contents: Record<string, number>
  locationOnly: boolean
  action: 'remove' | 'keep' | 'keep-folder' | 'external'
}

/** Whether the file is removed although some of its contents were not imported. Documents are stored only as text. */
export const losesData = (file: AffectedFile): boolean =>
  file.action === 'remove' && ['unread', 'skipped', 'rejected', 'documents'].some((group) => group in file.contents)

/** What a deletion did, or would do. */
export interface Deletion {
  removed: Record<string, number>
  redacted: Record<string, number>
  files: AffectedFile[]
}

export type DeletionRequest = { start: string; end: string; zone: string; originals: OriginalsPolicy }

export const previewDeletion = (request: DeletionRequest): Promise<Deletion> =>
  getJson(`/api/deletions/preview?${new URLSearchParams(request)}`)

export async function deletePeriod(request: DeletionRequest): Promise<Deletion> {
  const response = await postJson('/api/corrections', { corrections: [{ kind: 'delete', ...request }] })
  return ((await response.json()) as { deleted: Deletion }).deleted
}
