import type { ResponseOf, Schemas } from '../schema'
import type { AffectedFile, OriginalsPolicy } from './deletions'
import { getJson, postJson } from './http'
import { viewerZone } from './photos'

export type RemovedItem = Schemas['RemovedItem']
export type RemovedPage = ResponseOf<'/api/items/removed'>
export type Outcome = Omit<Schemas['ItemOutcome'], 'attachments'> & { attachments: Omit<Schemas['AttachmentOutcome'], 'keptIds'> }

const PER_REQUEST = 100

async function change(action: string, ids: string[], more = {}): Promise<Outcome> {
  const items: RemovedItem[] = []
  const copies: Outcome['copies'] = []
  const files = new Map<string, AffectedFile>()
  const along: Outcome['along'] = {}
  const attachments = { deleted: 0, kept: 0, shared: 0 }
  for (let from = 0; from < ids.length; from += PER_REQUEST) {
    const outcome = (await (await postJson(`/api/items/${action}`, { ids: ids.slice(from, from + PER_REQUEST), zone: viewerZone(), ...more })).json()) as Outcome
    items.push(...outcome.items)
    copies.push(...outcome.copies)
    for (const [kind, count] of Object.entries(outcome.along)) along[kind] = (along[kind] ?? 0) + count
    for (const name of ['deleted', 'kept', 'shared'] as const) attachments[name] += outcome.attachments[name]
    for (const file of outcome.files) files.set(`${file.action} ${file.bytes} ${file.name}`, file)
  }
  return { items, along, files: [...files.values()], attachments, copies }
}

export const hideItems = (ids: string[]): Promise<Outcome> => change('hide', ids)
export const restoreItems = (ids: string[]): Promise<Outcome> => change('restore', ids)
export const deleteItems = (ids: string[], originals: OriginalsPolicy, attachments: boolean, dryRun: boolean): Promise<Outcome> => change('delete', ids, { originals, attachments, dryRun })
export const restoreTrash = (kind: string): Promise<Response> => postJson('/api/items/trash/restore', { kind })
export const removedItems = (offset: number, limit: number, signal?: AbortSignal): Promise<RemovedPage> => getJson(`/api/items/removed?offset=${offset}&limit=${limit}`, signal)
