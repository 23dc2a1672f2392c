import type { Bounds, Mode } from '../api/types'
import type { LonLat } from '../logic/geo'
import { w } from '../words'

/** `zone` is an IANA time zone. */
interface Span {
  start: string
  end: string
  zone: string
}

export interface SharedStay extends Span {
  lon: number
  lat: number
  name: string | null
  town: string | null
  country: string | null
}

export interface SharedRoute extends Span {
  mode: Mode
  distance_m: number
  path: LonLat[]
}

export interface SharedPhoto {
  id: string
  time: string
  zone: string
  lon: number
  lat: number
  width: number
  height: number
}

export interface SharedDay {
  date: string
  distance_m: number
  stays: SharedStay[]
  routes: SharedRoute[]
  photos: SharedPhoto[]
}

export interface SharedPosition {
  lon: number
  lat: number
  time: string
  accuracy: number | null
}

/** All that a share link shows: the response of `GET /api/shared`. */
export interface View {
  kind: 'day' | 'trip' | 'live'
  title: string
  from: string | null
  to: string | null
  expires: string
  /** West is greater than east across the antimeridian. */
  bounds: Bounds | null
  distance_m: number
  /** Of a live link. Null if it is unknown or inside a privacy zone. */
  position: SharedPosition | null
  days: SharedDay[]
}

export type PhotoSize = 256 | 1024 | 2048
export type PhotoLoader = (id: string, size: PhotoSize) => Promise<Blob>

export const titleOf = (view: View): string => view.title || w.shared.untitled[view.kind]
