
/** A range of days as ISO dates: `from` is included, `to` is not. */
export interface Range {
  from: string
  to: string
}

/** Centre of the map in degrees, and its zoom. */
export interface View {
  lon: number
  lat: number
  zoom: number
}

/** Pages without more in their address than a name and an id. */
const PAGES = ['today', 'life', 'map', 'day', 'places', 'place', 'countries', 'geofences', 'family', 'sharing', 'zones', 'trips', 'trip', 'years', 'memories', 'photos', 'mail', 'chats', 'people', 'vitals', 'documents', 'payments', 'browse', 'search', 'add', 'sources', 'devices', 'settings', 'status', 'cache', 'cluster', 'pipeline', 'traces', 'alerts', 'indexes', 'accounts', 'sessions', 'audit', 'about', 'parts'] as const
export type Page = (typeof PAGES)[number]

/** The pages that only the administrator may open, besides the status page that links to them. */
export const SYSTEM_PAGES = ['accounts', 'alerts', 'pipeline', 'traces', 'indexes', 'cache', 'cluster'] as const

export const isSystemPage = (page: Page): boolean => page === 'status' || SYSTEM_PAGES.some((other) => other === page)

/** The filters and settings of the search page. As in a range, the day `to` is not included. */
export interface SearchOptions {
  kind?: string | undefined
  from?: string | undefined
  to?: string | undefined
  person?: string | undefined
  place?: string | undefined
  /** The ID of a result, to list similar ones. */
  like?: string | undefined
  mode?: 'words' | 'meaning' | undefined
  sort?: 'newest' | 'oldest' | undefined
  /** Set if no filters are to be recognised in the text. */
  parse?: 'false' | undefined
  /** The ID of the result whose details are open. */
  record?: string | undefined
}

/** A document and one of its pages, counted from 1. */
export interface DocumentTarget {
  id: string
  page?: number
}

/** Everything that a URL says about the page. */
export interface Route {
  page: Page
  /** The day, place, trip (its first day), year, import, device, geofence or privacy zone that is shown. */
  id?: string
  view?: View
  /** A position that the map marks. */
  pin?: [lon: number, lat: number]
  range?: Range
  /** What is searched for. */
  find?: string
  search?: SearchOptions
  /** The ID of the entry to open on a day. */
  entry?: string
  /** The filters and position of a page in `WITH_OPTIONS`, which checks them itself. */
  options?: Record<string, string>
  /** The ID of the photo or video that the viewer shows over the page. */
  photo?: string
  /** The document that is shown over the page. */
  document?: DocumentTarget | undefined
  /** A passage to mark in the email, chat message, record or document that is open. */
  quote?: string
  /** Path of an answer; the cache page explains why it is in memory or not. */
  why?: string
}

const DATE = /^\d{4}-\d{2}-\d{2}$/
const isDate = (s: string | null | undefined): s is string => !!s && DATE.test(s) && !Number.isNaN(Date.parse(s))

function parseView(text: string | undefined): View | undefined {
  const [lon, lat, zoom] = (text ?? '').split(',').map(Number)
  if (lon === undefined || lat === undefined || zoom === undefined) return undefined
  if (![lon, lat, zoom].every(Number.isFinite)) return undefined
  if (Math.abs(lat) > 90 || Math.abs(lon) > 540 || zoom < 0 || zoom > 22) return undefined
  return { lon, lat, zoom }
}

const oneOf = (...values: string[]) => (value: string) => values.includes(value)

/** The search options in the order of the URL, each with the test of its value. */
const SEARCH_OPTIONS: Record<keyof SearchOptions, (value: string) => boolean> = {
  kind: Boolean, from: isDate, to: isDate, person: Boolean, place: Boolean, like: Boolean,
  mode: oneOf('words', 'meaning'), sort: oneOf('newest', 'oldest'), parse: oneOf('false'), record: Boolean,
}

function parseSearch(q: URLSearchParams): SearchOptions | undefined {
  const given = Object.entries(SEARCH_OPTIONS).flatMap(([name, isValid]) => (isValid(q.get(name) ?? '') ? [[name, q.get(name)]] : []))
  return given.length ? (Object.fromEntries(given) as SearchOptions) : undefined
}

const WITH_OPTIONS: Page[] = ['photos', 'mail', 'chats', 'people', 'vitals', 'documents', 'payments', 'browse', 'add']

/** Parses a hash such as `#/map@13.4,52.5,10?from=2020-01-01&to=2020-02-01`. An unknown page becomes the life. */
export function parseRoute(hash: string): Route {
  const [path = '', search = ''] = hash.replace(/^#\/?/, '').split('?', 2)
  const [where = '', at] = path.split('@', 2)
  const [name = '', id] = where.split('/', 2)
  const q = new URLSearchParams(search)
  const [from, to] = [q.get('from'), q.get('to')]
  const page = PAGES.find((known) => known === name) ?? 'life'
  const route: Route = { page }
  if (id) route.id = decodeURIComponent(id)
  if (page === 'day' && !isDate(route.id)) return { page: 'life' }
  const view = parseView(at)
  if (view) route.view = view
  if (page !== 'search' && isDate(from) && isDate(to) && from < to) route.range = { from, to }
  const pin = page === 'map' && parseView(`${q.get('pin') ?? ''},0`)
  if (pin) route.pin = [pin.lon, pin.lat]
  const find = q.get('find')
  if (page === 'search' && find) route.find = find
  const options = page === 'search' && parseSearch(q)
  if (options) route.search = options
  const entry = q.get('entry')
  if (page === 'day' && entry) route.entry = entry
  const photo = q.get('photo')
  if (photo) route.photo = photo
  const [documentId, number] = [q.get('document'), q.get('page') ?? '']
  if (documentId) route.document = { id: documentId, ...(/^[1-9]\d*$/.test(number) && { page: Number(number) }) }
  const others = [...q].filter(([key, value]) => value && !['from', 'to', 'photo', 'document', 'page', 'quote'].includes(key))
  if (WITH_OPTIONS.includes(page) && others.length) route.options = Object.fromEntries(others)
  const quote = q.get('quote')
  if (quote) route.quote = quote
  const why = q.get('why')
  if (page === 'cache' && why) route.why = why
  return route
}

const degrees = (v: number, zoom: number): string => String(Number(v.toFixed(zoom > 12 ? 5 : zoom > 6 ? 4 : 3)))

/** The hash of a route. `parseRoute` reads it back, except for digits of the view that were rounded away. */
export function formatRoute(r: Route): string {
  let path = `#/${r.page}`
  if (r.id) path += `/${encodeURIComponent(r.id)}`
  if (r.view) {
    const { lon, lat, zoom } = r.view
    path += `@${degrees(lon, zoom)},${degrees(lat, zoom)},${Number(zoom.toFixed(2))}`
  }
  const q: string[] = []
  if (r.range) q.push(`from=${r.range.from}`, `to=${r.range.to}`)
  if (r.pin) q.push(`pin=${r.pin.join(',')}`)
  if (r.find) q.push(`find=${encodeURIComponent(r.find)}`)
  for (const name of Object.keys(SEARCH_OPTIONS) as (keyof SearchOptions)[]) {
    const value = r.search?.[name]
    if (value) q.push(`${name}=${encodeURIComponent(value)}`)
  }
  if (r.entry) q.push(`entry=${encodeURIComponent(r.entry)}`)
  for (const [key, value] of Object.entries(r.options ?? {})) if (value) q.push(`${encodeURIComponent(key)}=${encodeURIComponent(value)}`)
  if (r.photo) q.push(`photo=${encodeURIComponent(r.photo)}`)
  if (r.document) q.push(`document=${encodeURIComponent(r.document.id)}`)
  if (r.document?.page) q.push(`page=${r.document.page}`)
  if (r.quote) q.push(`quote=${encodeURIComponent(r.quote)}`)
  if (r.why) q.push(`why=${encodeURIComponent(r.why)}`)
  return q.length ? `${path}?${q.join('&')}` : path
}

/** The one-time code in the hash of a printed link, such as `#code=abc`. */
export const codeIn = (hash: string): string | undefined => /^#code=([\w-]+)(&moved=.*)?$/.exec(hash)?.[1]

/** The one-time code in the hash of an invitation, such as `#invitation=abc`. */
export const invitationIn = (hash: string): string | undefined => /^#invitation=([\w-]+)$/.exec(hash)?.[1]
