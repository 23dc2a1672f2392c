import type { MediaAccess, MediaDetails, Photo, PhotoCluster, PhotoFilter } from '../api/photos'
import type { Bounds, Entry } from '../api/types'
import { w } from '../words'
import { entryClock, entryDay, localOffset } from './entry-time'
import { dayOf, type DayNumber, decimal, longDay, monthYear } from '../words/format'
import { type LonLat, offsetIn, toLonLat, toWorld, worldSize } from './geo'
import { formatRoute, type View } from './url'

export const isVideo = (photo: Photo): boolean => !!photo.file?.type.startsWith('video/')
export const isSound = (photo: Photo): boolean => !!photo.file?.type.startsWith('audio/')
export const photosAmong = (entries: Entry[]): Entry[] => entries.filter((entry) => entry.kind === 'media' && !isSound(entry))
export const whereOf = (photo: Photo): LonLat | undefined => photo.at ?? photo.inferredAt

/** The local day and time, unless the photo is undated. `zone` applies if it has none. */
export function whenOf(photo: Photo, zone: string): { day: DayNumber; clock: string } | undefined {
  if (photo.start === undefined) return undefined
  const zoned = { ...photo, start: photo.start }
  return { day: entryDay(zoned, zone), clock: entryClock(zoned, zone) }
}

/** What screen readers call a photo. */
export const labelOf = (photo: Photo): string =>
  [isVideo(photo) && w.photos.video, photo.title || w.entries.untitled.photo, photo.day && longDay(dayOf(photo.day)), photo.favourite && w.photos.favourite].filter(Boolean).join(', ')

/** The heading of a month such as `2020-03`, or of the undated photos. */
export const monthTitle = (key: string): string => (key ? monthYear(dayOf(`${key}-01`)) : w.photos.undated)

/** The length of a video: 0:07, 12:30, 1:02:05. */
export function playTime(seconds: number): string {
  const whole = Math.max(1, Math.round(seconds))
  const parts = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60, whole % 60]
  return parts.slice(parts[0] ? 0 : 1).map((n, i) => String(n).padStart(i ? 2 : 1, '0')).join(':')
}

/** Why a file cannot be shown, by the code of the problem. */
export function reasonOf(code: string | undefined, detail: string): string {
  const program = code === 'media-tool-missing' && /libvips|ffmpeg/.exec(detail)?.[0]
  return program ? w.photos.toolMissing(program) : (w.photos.reasons[code ?? ''] ?? detail)
}

/** Why the bytes of a file cannot be read, and where it was. */
export const accessProblem = (access: MediaAccess): string =>
  [reasonOf(access.code, access.reason ?? w.photos.unavailable), access.where && w.photos.wasAt(access.where)].filter(Boolean).join(' ')

/** The width and height of the upright picture, if they are known. */
export function sizeOf({ file }: Photo): [width: number, height: number] | undefined {
  if (!file?.width || !file.height) return undefined
  return file.rotated ? [file.height, file.width] : [file.width, file.height]
}

/** The shape of a tile: its width divided by its height. Only extreme panoramas and strips are cropped. */
export const tileAspect = (width: number, height: number): number => Math.min(4, Math.max(0.4, width / height))
export const aspectOf = (photo: Photo): number => tileAspect(...(sizeOf(photo) ?? [4, 3]))

/** The local time as the value of a `datetime-local` field; empty if the photo is undated. */
export function clockValue(photo: Photo, zone: string): string {
  if (photo.start === undefined) return ''
  return new Date(photo.start + localOffset({ ...photo, start: photo.start }, zone, photo.start) * 60_000).toISOString().slice(0, 16)
}

/** The settings of a camera as photographers write them: ƒ/2.8, 1/250 s, 50 mm, ISO 400. */
export function exposureParts({ fNumber, exposureSeconds: seconds, focalLength, iso }: MediaDetails): string[] {
  const brief = (n: number) => decimal(n, Number.isInteger(Math.round(n * 10) / 10) ? 0 : 1)
  return [
    fNumber && `ƒ/${brief(fNumber)}`,
    seconds && `${seconds < 0.3 ? `1/${Math.round(1 / seconds)}` : brief(seconds)} s`,
    focalLength && `${brief(focalLength)} mm`,
    iso && `ISO ${Math.round(iso)}`,
  ].filter((part): part is string => !!part)
}

/** A file name without folders that is not among `taken`, to which it is added. Some file systems ignore case. */
export function uniqueName(wanted: string, taken: Set<string>): string {
  const [, stem = '', extension = ''] = /^(.*?)(\.[^.]*)?$/su.exec(wanted.replace(/[/\\:\p{Cc}]|^\.+/gu, '_')) ?? []
  let name = stem + extension
  for (let n = 2; taken.has(name.toLowerCase()); n++) name = `${stem} (${n})${extension}`
  taken.add(name.toLowerCase())
  return name
}

export function galleryHref({ from, to, place, bbox, album, favourite }: PhotoFilter): string {
  return formatRoute({ page: 'photos', ...(from && to && { range: { from, to } }), options: { place: place ?? '', bbox: bbox ?? '', album: album ?? '', favourite: favourite ?? '' } })
}

/** The area that a map shows, with a margin for markers. */
export function visibleBounds(view: View, width: number, height: number): Bounds {
  const [x, y] = toWorld([view.lon, view.lat])
  const [dx = 0, dy = 0] = [width, height].map((side) => (side / 2 + 96) / worldSize(view.zoom))
  const [[west, north], [east, south]] = [toLonLat([x - dx, Math.max(0, y - dy)]), toLonLat([x + dx, Math.min(1, y + dy)])]
  const shift = 360 * Math.round(view.lon / 360)
  return dx >= 0.5 ? [-180, south, 180, north] : [west - shift, south, east - shift, north]
}

/** Clusters that share a marker. The first is the largest, and gives the marker its photo and position. */
export interface Marker {
  at: LonLat
  photo: Photo
  count: number
  bbox: Bounds
  clusters: PhotoCluster[]
}

/** Merges the clusters whose markers would overlap. */
export function markersOf(clusters: PhotoCluster[], zoom: number, size: number): Marker[] {
  const markers: Marker[] = []
  for (const cluster of clusters.toSorted((a, b) => b.count - a.count || Number(!a.photo.file) - Number(!b.photo.file))) {
    const at = whereOf(cluster.photo)
    if (!at) continue
    const near = markers.find((marker) => offsetIn({ lon: at[0], lat: at[1], zoom }, marker.at).every((offset) => Math.abs(offset) < size))
    if (!near) {
      markers.push({ ...cluster, at, clusters: [cluster] })
      continue
    }
    const [a, b] = [near.bbox, cluster.bbox]
    // Across the antimeridian, the longitudes continue beyond 180 degrees.
    const shift = 360 * Math.round((near.at[0] - at[0]) / 360)
    near.bbox = [Math.min(a[0], b[0] + shift), Math.min(a[1], b[1]), Math.max(a[2], b[2] + shift), Math.max(a[3], b[3])]
    near.count += cluster.count
    near.clusters.push(cluster)
  }
  return markers
}
