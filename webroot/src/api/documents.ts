import type { Schemas } from '../schema'
import { getJson, putJson, send } from './http'
import { type ThumbnailSize, viewerZone } from './photos'

export type DocumentSummary = Schemas['DocumentSummary']
export type DocumentDetails = Schemas['DocumentDetails']
export type DocumentList = Schemas['DocumentList']
export type DocumentStatus = Schemas['DocumentStatus']

const pathOf = (id: string): string => `/api/documents/${encodeURIComponent(id)}`

export const listDocuments = (filter: Record<string, string>, after: string | null, signal: AbortSignal) =>
  getJson<DocumentList>(`/api/documents?${new URLSearchParams({ ...filter, zone: viewerZone(), ...(after && { after }) })}`, signal)

export const readDocument = (id: string, signal: AbortSignal) => getJson<DocumentDetails>(pathOf(id), signal)

export const readStatus = () => getJson<DocumentStatus>('/api/documents/status')

export const readExtraction = () => getJson<Omit<DocumentStatus, 'ocr'>>('/api/documents/status?pages=false')

export const setOcr = (enabled: boolean, languages?: string[]) => putJson<DocumentStatus>('/api/documents/ocr', { enabled, languages })

export const recogniseDocument = (id: string) => send(`${pathOf(id)}/ocr`, { method: 'POST' })

export const formatPagePath = (id: string, page: number): string => `${pathOf(id)}/pages/${page}`

export const readPageImage = async (path: string, size: ThumbnailSize, signal: AbortSignal): Promise<Blob> => (await send(`${path}?size=${size}`, { signal })).blob()

/** The type is dropped because a `blob:` URL has the origin of this page, and not the sandbox of the response. */
export const readOriginal = async (id: string): Promise<Blob> => new Blob([await (await send(`${pathOf(id)}/original`)).blob()], { type: 'application/octet-stream' })
