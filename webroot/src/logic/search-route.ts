import type { Route, SearchOptions } from './url'

/** A search with some options changed; undefined removes one. */
export const withOptions = (route: Route, options: SearchOptions): Route => ({ ...route, search: { ...route.search, ...options } })

/** A search with another text. Filters stay, but a list of similar results ends. */
export const withText = (route: Route, find: string): Route => ({ ...withOptions(route, { like: undefined, record: undefined, ...(!find && { parse: undefined }) }), find })

/** The search for results that resemble one. */
export const similarTo = (id: string): Route => ({ page: 'search', search: { like: id } })
