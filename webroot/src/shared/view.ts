import type { Schemas } from '../schema'
import { w } from '../words'

export type SharedStay = SharedDay['stays'][number]
export type SharedRoute = SharedDay['routes'][number]
export type SharedPhoto = Schemas['SharedPhoto']
export type AlbumPhoto = Schemas['SharedAlbumPhoto']
/** A photo of a day or of an album. */
export type Picture = SharedPhoto | AlbumPhoto
export type SharedDay = Schemas['SharedDay']
export type View = Schemas['SharedView']
export type PhotoSize = 256 | 1024 | 2048
export type PhotoLoader = (id: string, size: PhotoSize) => Promise<Blob>

export const titleOf = (view: View): string => view.title || w.shared.untitled[view.kind]
