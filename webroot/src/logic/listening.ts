import type { Played, TopList } from '../api/listening'
import type { SearchResponse } from '../api/search'
import type { Entry } from '../api/types'
import { w } from '../words'
import { dayOf, isoOf } from '../words/format'
import type { Route, SearchOptions } from './url'

/** Some days (`to` is exclusive), a place where the user was, or both. */
export type ListeningScope = Pick<SearchOptions, 'from' | 'to' | 'place'>

const NAMED_IN_SESSION = 2

/** A session in one line: its length, its number of plays, and who was played longest. */
export function sessionText(plays: Entry[]): string {
  const times = new Map<string, number>()
  let [start, end] = [Infinity, -Infinity]
  for (const play of plays) {
    const name = play.medium === 'music' ? play.artist : play.text
    // Scrobbles have no length, so among them the number of plays decides.
    if (name) times.set(name, (times.get(name) ?? 0) + (play.end ?? play.start + 1) - play.start)
    ;[start, end] = [Math.min(start, play.start), Math.max(end, play.end ?? play.start)]
  }
  const names = [...times].sort((a, b) => b[1] - a[1]).map(([name]) => name)
  return w.listening.session(end - start, plays.length, names.slice(0, NAMED_IN_SESSION), Math.max(0, names.length - NAMED_IN_SESSION))
}

/** One song, episode or film, with the profile that played it. */
export function playText(play: Entry): string {
  const by = play.artist ?? (play.medium === 'podcast' || play.medium === 'audiobook' ? play.text : play.person)
  const title = [by, play.title || w.entries.untitled.watch].filter(Boolean).join(', ')
  const notes = [play.preview && w.listening.preview, play.profile && w.listening.profile(play.profile)].filter(Boolean)
  return notes.length ? `${title} (${notes.join(', ')})` : title
}

/** The scope of a search that asks for nothing but the plays of some days or of one place. */
export function scopeOfSearch({ text, filters }: Pick<SearchResponse, 'text' | 'filters'>, options: SearchOptions): ListeningScope | undefined {
  const values = (type: 'kind' | 'place') => [...new Set([options[type] ?? [], filters.filter((f) => f.type === type).map((f) => f.value)].flat())]
  const isNarrower = !!text || !!options.person || !!options.like || filters.some(({ type }) => !['kind', 'place', 'time'].includes(type))
  if (isNarrower || values('kind').join() !== 'listening' || values('place').length > 1) return undefined
  let { from, to } = options
  for (const { value } of filters.filter(({ type }) => type === 'time')) {
    const [first = '..', last = '..'] = value.split('/')
    if (first !== '..' && (!from || first > from)) from = first
    if (last !== '..' && (!to || last < to)) to = isoOf(dayOf(last) + 1)
  }
  return from && to && from >= to ? undefined : { from, to, place: values('place')[0] }
}

/** The search for the plays of a row, or for all plays. */
export function playsRoute(scope: ListeningScope, list?: TopList, row?: Played): Route {
  const person = list === 'artists' ? row?.name : row?.artist
  const find = row && list !== 'artists' ? `"${row.name.replace(/["“”„]/g, ' ')}"` : ''
  return { page: 'search', find, search: { ...scope, kind: 'listening', person } }
}
