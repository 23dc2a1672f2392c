/** Types of the HTTP and WebSocket messages. Field names are those of the API. */

export type Bounds = [west: number, south: number, east: number, north: number]

export interface Session {
  account: { id: number; name: string }
  open: boolean
  version: string
}

/** A browser that is signed in. `used` is exact to the hour. */
export interface Browser {
  id: string
  browser: string
  created: string
  used: string
  current: boolean
}

export interface Summary {
  generation: number
  fixes: number
  first: string | null
  last: string | null
  days: number
  bounds: Bounds | null
  features: Record<string, number>
  /** How many of the memories in `features` are albums. */
  albums?: number
  sources: { feed: string; fixes: number }[]
  countries: number
  sample: boolean
}

/** What a source has said about positions; `feed` is its name, such as `google.records` or `gpx`. */
export interface Source {
  feed: string
  fixes: number
  first: string
  last: string
}

export type Granularity = 'month' | 'day'

export interface Bin {
  start: string
  count: number
}

export interface DayCount {
  day: string
  count: number
  country: string
  town: string
}

/** How many records were read, and how many had each of the four outcomes. The four add up to `read`. */
export interface Balance {
  read: number
  stored: number
  duplicate: number
  superseded: number
  rejected: number
}

export type ImportStatus = 'queued' | 'running' | 'waiting' | 'paused' | 'done' | 'failed' | 'cancelled' | 'undone' | 'replaced'

export type ImportId = number | string

export interface LedgerFile extends Balance {
  path: string
  format: string
  status: string
  rejects: { reason: string; count: number }[]
  elements: Record<string, number>
  observations: Record<string, number>
  partial: boolean
  message: string | null
  bytes: number
  /** The import that has read this content again since; the numbers are those of the earlier reading. */
  readAgain: ImportId | null
  /** What a newer reading found less of, so that it was not taken. */
  fewer: Fewer[]
  /** Number of masked secrets; null if they were not counted. */
  masked?: number | null
  /** Fixes with the same time and position as the one before, which count as one point. */
  repeatedFixes?: number
  /** The read options that apply to its format, each with its value or `auto`. */
  options?: Record<string, string>
}

export interface Fewer {
  kind: string
  before: number
  after: number
}

/** Uploaded files that the lake keeps. */
interface Originals {
  files: number
  bytes: number
}

export interface Ledger extends Balance {
  id: ImportId
  status: ImportStatus
  sample: boolean
  started: string
  finished: string | null
  seconds: number
  message: string | null
  /** The earlier import whose files it has read again. */
  replaces: ImportId | null
  /** Kinds of data that it leaves out, or that were removed from it. */
  without: string[]
  originals: Originals
  /** Generation of the account's data after the import, if it changed anything. */
  generation?: number
  files: LedgerFile[]
}

/** A kind of data as people call it, such as mail. `observations`: the kinds of observations that belong to it. */
export interface Kind {
  name: string
  observations: string[]
}

/** A folder of the lake's machine whose new files are imported by themselves. `files`: what happened to the latest of them. */
export interface WatchedFolder {
  path: string
  without: string[]
  files: { path: string; state: 'growing' | 'incomplete' | 'in_cloud' | 'not_read' | 'imported'; at: string }[]
}

/** An archive of Google Takeout that comes in several files. `parts`, `missing`: their numbers. */
export interface Archive {
  name: string
  created: string
  parts: number[]
  missing: number[]
  /** The imports that have brought them. */
  imports: string[]
}

export interface ImportList {
  imports: Ledger[]
  archives: Archive[]
  /** Those of all imports. `keep`: whether uploaded files are kept unless an import says otherwise. */
  originals: Originals & { keep: boolean }
}

/** Files that this version of the lake may read better. `missing`: names of the files of the import that are not where they were. */
export interface Rereadable {
  files: number
  imports: { id: ImportId; paths: string[]; available: boolean; missing: string[] }[]
}

export interface Reject {
  path: string
  reason: string
  field: string | null
  position: string | number | null
  fragment: string | null
}

export interface Progress extends Balance {
  id: ImportId
  status: ImportStatus
  file: string | null
  bytes: number
  totalBytes: number
  records: number
  /** Negative while unknown, like `etaSeconds`. */
  recordsPerSecond: number
  etaSeconds: number | null
  /** What it waits for while its status is `waiting`. */
  waitingFor?: string | null
}

export interface Health {
  status: 'up' | 'degraded' | 'down'
  parts: { name: string; status: string; detail: string }[]
}

export type Frame =
  | { type: 'hello'; imports: Progress[] }
  | ({ type: 'progress' } & Progress)
  | { type: 'finished'; ledger: Ledger }
  | { type: 'changed'; generation: number; from: string | null; to: string | null }
  | { type: 'pong' }

/** A town in which the person slept. `country`: ISO 3166-1 alpha-2. `hue`: 0 to 9, see parts/tokens.css. */
export interface Town {
  name: string
  country: string
  hue: number
  lon: number
  lat: number
  /** Set if the town is known only from photos. */
  from_photos?: boolean
}

/** The best day of a year: metres from home, metres on foot, or places seen for the first time. */
export interface BestDay {
  kind: 'farthest' | 'walked' | 'new_places'
  date: string
  town: string
  value: number
}

export type Mode = 'walk' | 'run' | 'cycle' | 'car' | 'bus' | 'train' | 'ferry' | 'plane'

export interface Year {
  year: number
  days: number
  distance_m: Partial<Record<Mode, number>>
  minutes: Partial<Record<Mode, number>>
  nights_away: number
  trips: number
  countries: string[]
  towns: number
  places: number
  best: BestDay[]
}

/** A whole life at one look, see /api/life in the API document. Towns are numbers in `towns`. */
export interface Overview {
  first: string
  days: number
  towns: Town[]
  nights: [town: number, days: number][]
  /** Days without a known night: their town is where the person was last seen. */
  last_seen?: [first: number, days: number][]
  /** Days that are known only from photos or messages. */
  other_days?: [first: number, days: number][]
  km: number[]
  homes: { from: string; to: string; town: number; place?: string }[]
  trips: { from: string; to: string; nights: number; stops: [town: number, nights: number][] }[]
  countries: { code: string; days: [first: number, days: number][] }[]
  years: Year[]
  /** Of all stays and moves. */
  bounds?: Bounds
}

interface PlaceName {
  id: string
  name: string
}

/** The device that recorded something; its id is that of /api/devices. */
export interface Recorder {
  source: string
  device: string
}

export interface Stay {
  start: string
  end: string
  lon: number
  lat: number
  place: PlaceName
  town: string
  country_code: string
  hue: number
  zone: string
  points: number
  recorded_by?: Recorder
  why: string
  sources: string[]
}

/** Where a move began or ended: the place of the adjoining stay, else the district or town. */
interface MoveEnd {
  name: string
  town: string
  lon: number
  lat: number
}

export interface Move {
  start: string
  end: string
  mode: Mode
  /** The vehicle or activity within the mode, such as `subway`. */
  mode_detail?: string
  start_zone?: string
  from?: MoveEnd
  to?: MoveEnd
  distance_m: number
  path: [number, number][]
  /** For each position of the path the seconds since the start. */
  seconds: number[]
  points: number
  recorded_by?: Recorder
  why: string
  sources: string[]
}

/** A local day with all its stays and moves. It has 23 to 25 hours, and others when one travels. */
export interface DiaryDay {
  date: string
  start: string
  end: string
  zone: string
  stays: Stay[]
  moves: Move[]
  /** Times that no stay or move covers. */
  gaps: { start: string; end: string }[]
}

/** A local day that has points but no stay or move. */
export interface UnassignedDay {
  date: string
  start: string
  end: string
  zone: string
  points: number
}

/** Something that was read, written, seen or done, as all its sources together tell it. */
export interface Entry {
  id: string
  kind: string
  /** UTC milliseconds. */
  start: number
  end?: number
  /** Whether it has no time of day. */
  wholeDay?: boolean
  cancelled?: boolean
  /** Where it happened, if known: an IANA name, or an offset such as `+02:00`. */
  zone?: string
  title?: string
  text?: string
  person?: string
  /** The conversation of a chat message or a call. */
  conversation?: string
  /** What a play is of. */
  medium?: 'music' | 'podcast' | 'audiobook' | 'video'
  artist?: string
  /** The member of the household who played it. */
  profile?: string
  /** Whether a play is a trailer or other supplement. */
  preview?: boolean
  /** The same for all plays of a listening session. */
  session?: string
  at?: [lon: number, lat: number]
  /** Where the user was when a photo without a position was taken. */
  inferredAt?: [lon: number, lat: number]
  /** Missing if only a photo's sidecar was imported. */
  file?: MediaFile
  distanceMeters?: number
  movingSeconds?: number
  energyKcal?: number
  averageHeartRate?: number
  ascentMeters?: number
  sources: string[]
}

/** A photo, video or sound file. Its ID is for /api/media. */
export interface MediaFile {
  id: string
  type: string
  bytes: number
  width?: number
  height?: number
  seconds?: number
}

/** What one source states of an entry. */
export interface Statement {
  source: string
  start: number
  end?: number
  title?: string
  text?: string
  people?: string[]
  links?: string[]
  media?: string[]
  attributes?: Record<string, unknown>
  files?: string[]
}

export interface Place {
  id: string
  name: string
  /** Whether a source or the person names it. */
  named: boolean
  address?: string
  lon: number
  lat: number
  town: string
  country_code: string
  hue: number
  visits: number
  minutes: number
  first: string
  last: string
}

/** What the person says about their own life; the API document describes the kinds. */
export type Correction = { kind: string } & Record<string, unknown>

/** A table. `columns` names the values of each row, in their order. */
export interface Table {
  columns: string[]
  rows: (string | number | boolean | null)[][]
}

/** All points of a UTC day. */
export interface Day {
  day: string
  fixes: Table
}
