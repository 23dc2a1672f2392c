import type { ResponseOf, Schemas } from '../schema'
import { hereOn, today } from '../words/format'
import { getJson, send } from './http'
import type { Entry } from './types'

/** A photo or video. An entry of the kind `media` is shown as one too, and may lack a title. */
export type Photo = Omit<Schemas['Photo'], 'title'> & Pick<Entry, 'title'>
type Albums = ResponseOf<'/api/photos/albums'>
/** An empty album has only an ID and a title. */
export type Album = Albums['emptyAlbums'][number] & Partial<Albums['albums'][number]>
export type MediaDetails = ResponseOf<'/api/media/{id}/details'>
export type PhotoFaces = ResponseOf<'/api/photos/{id}/faces'>
export type Face = PhotoFaces['faces'][number]
export type Conversion = ResponseOf<'/api/media/{id}/converted'>
export type PhotoDays = ResponseOf<'/api/photos/days'>
export type PhotoCluster = Omit<ResponseOf<'/api/photos/clusters'>['clusters'][number], 'photo'> & { photo: Photo }
export type MediaAccess = Schemas['MediaFile']
export type MediaStatus = Schemas['MediaStatus']

/** Which photos are wanted. `from` and `to` are local days, and `to` is not included. */
export interface PhotoFilter {
  from?: string | undefined
  to?: string | undefined
  place?: string | undefined
  bbox?: string | undefined
  album?: string | undefined
  favourite?: 'true' | undefined
}

export interface PageRequest extends PhotoFilter {
  skip?: number
  limit: number
  order?: 'newest' | 'oldest'
  undated?: boolean
}

export type ThumbnailSize = 256 | 1024 | 2048

export const viewerZone = (): string => hereOn(today()).zone

function get<T>(path: string, parameters: object, signal?: AbortSignal): Promise<T> {
  const given = Object.entries({ ...parameters, zone: viewerZone() }).filter(([, value]) => value !== undefined)
  return getJson<T>(`/api/photos${path}?${new URLSearchParams(given)}`, signal)
}

export const photoPage = async (request: PageRequest, signal?: AbortSignal): Promise<Photo[]> => (await get<ResponseOf<'/api/photos'>>('', request, signal)).photos
export const photoDays = (filter: PhotoFilter, signal?: AbortSignal) => get<PhotoDays>('/days', filter, signal)
export const photoSample = (filter: PhotoFilter, limit: number, signal?: AbortSignal) => get<ResponseOf<'/api/photos/sample'>>('/sample', { ...filter, limit }, signal)
export const photoClusters = async (filter: PhotoFilter, zoom: number, signal?: AbortSignal): Promise<PhotoCluster[]> =>
  (await get<ResponseOf<'/api/photos/clusters'>>('/clusters', { ...filter, zoom }, signal)).clusters
export const photoAlbums = (signal?: AbortSignal): Promise<Album[]> => get<Albums>('/albums', {}, signal).then(({ albums, emptyAlbums }) => [...emptyAlbums, ...albums])
/** The photo that an entry, a search result or a file belongs to. */
export const photoOf = (id: string, signal?: AbortSignal) => get<Photo>(`/${encodeURIComponent(id)}`, {}, signal)
export const photoFaces = (id: string, signal: AbortSignal) => getJson<PhotoFaces>(`/api/photos/${encodeURIComponent(id)}/faces`, signal)

export const thumbnail = async (id: string, size: ThumbnailSize, signal: AbortSignal): Promise<Blob> => (await send(`/api/media/${id}/thumbnail?size=${size}`, { signal })).blob()
export const mediaAccess = (id: string, signal?: AbortSignal) => getJson<MediaAccess>(`/api/media/${id}`, signal)
export const mediaDetails = (id: string, signal?: AbortSignal) => getJson<MediaDetails>(`/api/media/${id}/details`, signal)
export const original = (id: string, signal: AbortSignal) => send(`/api/media/${id}/original`, { signal })

/** Starts or continues the conversion of a video. Undefined when it has finished. */
export async function convert(id: string, to: string, signal: AbortSignal): Promise<Conversion | undefined> {
  const response = await send(`/api/media/${id}/converted?to=${to}`, { signal, headers: { Range: 'bytes=0-0' } })
  return response.status === 202 ? ((await response.json()) as Conversion) : undefined
}

export const mediaStatus = () => getJson<MediaStatus>('/api/media/status')
export const retryCopy = () => send('/api/media/copy', { method: 'POST' })
