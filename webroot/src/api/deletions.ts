import type { Schemas } from '../schema'
import { getJson, postJson } from './http'

export type OriginalsPolicy = Schemas['OriginalsPolicy']
export type AffectedFile = Deletion['files'][number]
export type Deletion = Schemas['Deletion']

/** Whether the file is removed although some of its contents were not imported. Documents are stored only as text. */
export const losesData = (file: AffectedFile): boolean =>
  file.action === 'remove' && ['unread', 'skipped', 'rejected', 'documents'].some((group) => group in file.contents)

/** Whether the deleted data stays in the file, or in the user's own file that it is a copy of. */
export const staysIn = (file: AffectedFile): boolean => !['remove', 'rewrite'].includes(file.action) || file.copiedFrom !== null

export type DeletionRequest = { start: string; end: string; zone: string; originals: OriginalsPolicy }

export const previewDeletion = (request: DeletionRequest): Promise<Deletion> =>
  getJson(`/api/deletions/preview?${new URLSearchParams(request)}`)

export async function deletePeriod(request: DeletionRequest): Promise<Deletion> {
  const response = await postJson('/api/corrections', { corrections: [{ kind: 'delete', ...request }] })
  return ((await response.json()) as { deleted: Deletion }).deleted
}
