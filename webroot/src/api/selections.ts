import type { ResponseOf, Schemas } from '../schema'
import type { OriginalsPolicy } from './deletions'
import { getJson, postJson } from './http'
import { viewerZone } from './photos'

export type Selection = Schemas['Selection']
export type SelectionRequest = Partial<Schemas['SelectionRequest']>
export type SelectionFile = Schemas['ItemFile']
export type SelectionAction = NonNullable<Selection['action']>
export interface DeletionChoices {
  originals: OriginalsPolicy
}
/** What the user has added to a selection in its preview. */
export type PreviewTicks = Required<Pick<SelectionRequest, 'partial' | 'shared' | 'mentions' | 'firstName' | 'aliases'>>

const PATH = '/api/selections'

const post = async (path: string, body: object): Promise<Selection> => (await (await postJson(path, body)).json()) as Selection

export const createSelection = (request: SelectionRequest): Promise<Selection> => post(PATH, { ...request, zone: viewerZone() })
export const readSelection = (id: string): Promise<Selection> => getJson(`${PATH}/${id}`)
export const listSelections = async (): Promise<Selection[]> => (await getJson<ResponseOf<'/api/selections'>>(PATH)).selections
export const listSelectionFiles = async (id: string): Promise<SelectionFile[]> => (await getJson<ResponseOf<'/api/selections/{id}/files'>>(`${PATH}/${id}/files`)).files
export const startAction = (id: string, action: SelectionAction, choices?: DeletionChoices): Promise<Selection> => post(`${PATH}/${id}/${action}`, choices ?? {})
export const stopAction = (id: string): Promise<Selection> => post(`${PATH}/${id}/stop`, {})
