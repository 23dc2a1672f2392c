import { hereOn, today } from '../logic/format'
import { getJson, send } from './http'
import type { Bounds, Entry } from './types'

/** A photo or video. An entry of the kind `media` is one too, without `day`, `place` and `town`. */
export interface Photo extends Pick<Entry, 'id' | 'zone' | 'title' | 'at' | 'inferredAt'> {
  file?: Entry['file'] & { rotated?: boolean }
  /** UTC milliseconds; missing if it is undated. */
  start?: number
  day?: string
  place?: string
  town?: string
  favourite?: boolean
  /** The IDs of its albums; only if it was requested by its ID. */
  albums?: string[]
}

export interface Album {
  id: string
  title: string
  count: number
  firstDay?: string
  lastDay?: string
  cover: Photo
}

/** What a file records about its camera. `motion`: it is a live or motion photo. */
export interface MediaDetails {
  camera?: string
  lens?: string
  exposureSeconds?: number
  fNumber?: number
  iso?: number
  focalLength?: number
  motion: boolean
}

/** The progress of a video that is being converted. */
export interface Conversion {
  queued: boolean
  seconds: number
}

/** Which photos are wanted. `from` and `to` are local days, and `to` is not included. */
export interface PhotoFilter {
  from?: string | undefined
  to?: string | undefined
  place?: string | undefined
  bbox?: string | undefined
  album?: string | undefined
  favourite?: 'true' | undefined
}

/** The number of photos on each day, newest first. */
export interface PhotoDays {
  days: { day: string; count: number }[]
  undated: number
  total: number
}

export interface PageRequest extends PhotoFilter {
  skip?: number
  limit: number
  order?: 'newest' | 'oldest'
  undated?: boolean
}

export interface PhotoCluster {
  count: number
  bbox: Bounds
  photo: Photo
}

/** Whether the bytes of a file can be read, and its signed URLs, which expire. */
export interface MediaAccess {
  name: string
  available: boolean
  code?: string
  reason?: string
  where?: string
  url?: string
  downloadUrl?: string
  playbackUrl?: string
  motionUrl?: string
  convertedUrl?: string
  positionRemoved?: boolean
  previewOnly?: boolean
}

export interface MediaStatus {
  locating: boolean | number
  thumbnailsPending: number
  copy: { files: number; bytes: number; freeBytes: number; state: 'none' | 'waiting' | 'running' | 'no-space' }
  tools: { vips: unknown; ffmpeg: unknown }
}

export type ThumbnailSize = 256 | 1024 | 2048

export const viewerZone = (): string => hereOn(today()).zone

function get<T>(path: string, parameters: object, signal?: AbortSignal): Promise<T> {
  const given = Object.entries({ ...parameters, zone: viewerZone() }).filter(([, value]) => value !== undefined)
  return getJson<T>(`/api/photos${path}?${new URLSearchParams(given)}`, signal)
}

export const photoPage = async (request: PageRequest, signal?: AbortSignal): Promise<Photo[]> => (await get<{ photos: Photo[] }>('', request, signal)).photos
export const photoDays = (filter: PhotoFilter, signal?: AbortSignal) => get<PhotoDays>('/days', filter, signal)
export const photoSample = (filter: PhotoFilter, limit: number, signal?: AbortSignal) => get<{ photos: Photo[]; total: number }>('/sample', { ...filter, limit }, signal)
export const photoClusters = async (filter: PhotoFilter, zoom: number, signal?: AbortSignal): Promise<PhotoCluster[]> =>
  (await get<{ clusters: PhotoCluster[] }>('/clusters', { ...filter, zoom }, signal)).clusters
export const photoAlbums = async (signal?: AbortSignal): Promise<Album[]> => (await get<{ albums: Album[] }>('/albums', {}, signal)).albums
/** The photo that an entry, a search result or a file belongs to. */
export const photoOf = (id: string, signal?: AbortSignal) => get<Photo>(`/${encodeURIComponent(id)}`, {}, signal)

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
export const confirmCopy = () => send('/api/media/copy', { method: 'POST' })
