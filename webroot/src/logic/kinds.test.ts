import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { Kind } from '../api/types'
import { speak, w } from '../words'
import { sourceRows } from './handover'
import { addParts, describeKinds, kindName, kindNames } from './kinds'
import { kindTitle } from './search-rows'

const kinds: Kind[] = [{ name: 'places', observations: [], nouns: ['point', 'stay'] }, { name: 'mail', observations: [], nouns: ['mail'] }]

test('a kind shows its sorts of records, not their sum', () => {
  expect(describeKinds(kinds, { point: 10, stay: 2, photo: 1 })).toEqual([{ name: 'places', text: '10 points, 2 stays' }, { name: 'mail', text: '' }])
  expect(addParts([{ name: 'web', text: '' }], { music: 2 }, []).at(-1)).toEqual({ name: 'music', text: '2 plays', isPart: true })
})

/** The nouns of the kinds whose code is another one. */
const NOUNS: Record<string, string> = { media: 'photo', message: 'mail', app_use: 'app', web_visit: 'web' }
const listRows = (code: string) => sourceRows([], { [NOUNS[code] ?? code]: 2 })

test('names stand in a sentence', () => expect([['mail'], ['mail', 'photos']].map(kindNames)).toEqual(['emails', 'emails and photos']))

describe.each(['en', 'de'])('in the language %s', (language) => {
  beforeAll(() => {
    vi.stubGlobal('document', { documentElement: {} })
    return speak(language)
  })
  afterAll(() => speak('en').then(() => void vi.unstubAllGlobals()))

  test.each(['media', 'message', 'chat', 'call', 'post', 'document', 'note', 'event', 'task', 'contact', 'workout', 'sleep', 'watch', 'app_use', 'purchase', 'payment', 'install', 'measure'])(
    'Add data and search have one name for %s',
    (code) => expect(listRows(code).map(({ name }) => name)).toEqual([kindTitle(code)]),
  )

  test('a kind of data has the name of its main records', () => {
    const main = { photos: 'media', mail: 'message', posts: 'post', money: 'payment', appointments: 'event', contacts: 'contact', documents: 'document', notes: 'note', music: 'listening', films: 'films' }
    expect(Object.keys(main).map(kindName)).toEqual(Object.values(main).map(kindTitle))
  })

  test('the library has the names and nouns of Add data and Your data', () => {
    const codes = { web: 'web_visit', posts: 'post', notes: 'note', appointments: 'event', tasks: 'task', purchases: 'purchase', apps: 'app_use' }
    for (const [topic, code] of Object.entries(codes) as [keyof typeof codes, string][]) {
      expect(listRows(code)).toEqual([{ name: w.browse.topics[topic], years: '', text: w.browse.counts[topic](2) }])
    }
    expect(['music', 'films', 'web', 'photos', 'mail', 'chats', 'documents'].map(kindName)).toEqual([w.browse.topics.music, w.browse.topics.films, w.browse.topics.web, w.pages.photos, w.pages.mail, w.pages.chats, w.pages.documents])
  })

  test('the export and the page of a person use these names', () => {
    const exports = ['contacts', 'mail', 'posts', 'workout', 'watch', 'web_visit', 'search', 'purchase', 'payment'] as const
    expect(exports.map((kind) => w.settings.exports[kind])).toEqual(exports.map(kindTitle))
    for (const [code, say] of Object.entries(w.people.counts)) expect(say(2)).toBe(listRows(code)[0]?.text)
  })
})
