import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { Kind } from '../api/types'
import { speak, w } from '../words'
import { addParts, describeKinds, describeRecords, kindName, kindNames, listRecords, moveToPlaces, separateAlbums } from './kinds'
import { kindTitle } from './search-rows'

const kinds: Kind[] = [{ name: 'places', observations: ['fix', 'stay', 'activity_sample'] }, { name: 'mail', observations: ['message'] }]

test('a kind shows its sorts of records, not their sum', () => {
  expect(describeKinds(kinds, { fix: 10, activity_sample: 30, stay: 2, odd: 1 })).toEqual([{ name: 'places', text: '10 points, 2 other records' }, { name: 'mail', text: '' }])
  expect(describeRecords({ activity_sample: 30 })).toBe('30 records')
  expect(describeRecords({ web_visit: 2, search: 1, watch: 4, app_use: 1 })).toBe('3 pages and searches, 4 songs and videos, 1 app activity')
  expect(addParts([{ name: 'web', text: '' }], { music: 2 }, []).at(-1)).toEqual({ name: 'music', text: '2 plays', isPart: true })
})

test('region events and the files of location sources count as places', () => {
  const counts = moveToPlaces({ app_use: 2, document: 5, place: 1 }, [{ app_use: 3, document: 1, place: 1 }, { document: 1 }])
  expect(counts).toMatchObject({ app_use: 0, document: 3, place: 5 })
})

test('albums belong to the photos, but are not counted as photos', () =>
  expect(describeKinds([{ name: 'photos', observations: ['media'] }], separateAlbums({ memory: 3, media: 5 }, 2))).toEqual([{ name: 'photos', text: '5 photos, 2 albums' }]))

test('names stand in a sentence', () => expect([['mail'], ['mail', 'photos']].map(kindNames)).toEqual(['emails', 'emails and photos']))

describe.each(['en', 'de'])('in the language %s', (language) => {
  beforeAll(() => {
    vi.stubGlobal('document', { documentElement: {} })
    return speak(language)
  })
  afterAll(() => speak('en').then(() => void vi.unstubAllGlobals()))

  test.each(['media', 'message', 'chat', 'call', 'post', 'document', 'note', 'event', 'task', 'contact', 'workout', 'sleep', 'watch', 'app_use', 'purchase', 'payment', 'install', 'measure'])(
    'Add data and search have one name for %s',
    (code) => expect(listRecords({ [code]: 2 }).map(({ name }) => name)).toEqual([kindTitle(code)]),
  )

  test('a kind of data has the name of its main records', () => {
    const main = { photos: 'media', mail: 'message', posts: 'post', money: 'payment', appointments: 'event', contacts: 'contact', documents: 'document', notes: 'note', music: 'listening', films: 'films' }
    expect(Object.keys(main).map(kindName)).toEqual(Object.values(main).map(kindTitle))
  })

  test('the library has the names and nouns of Add data and Your data', () => {
    const codes = { web: 'web_visit', posts: 'post', notes: 'note', appointments: 'event', tasks: 'task', purchases: 'purchase', apps: 'app_use' }
    for (const [topic, code] of Object.entries(codes) as [keyof typeof codes, string][]) {
      expect(listRecords({ [code]: 2 })).toEqual([{ name: w.browse.topics[topic], text: w.browse.counts[topic](2) }])
    }
    expect(['music', 'films', 'web', 'photos', 'mail', 'chats', 'documents'].map(kindName)).toEqual([w.browse.topics.music, w.browse.topics.films, w.browse.topics.web, w.pages.photos, w.pages.mail, w.pages.chats, w.pages.documents])
  })

  test('the export and the page of a person use these names', () => {
    const exports = ['contacts', 'mail', 'posts', 'workout', 'watch', 'web_visit', 'search', 'purchase', 'payment'] as const
    expect(exports.map((kind) => w.settings.exports[kind])).toEqual(exports.map(kindTitle))
    for (const [code, say] of Object.entries(w.people.counts)) expect(say(2)).toBe(describeRecords({ [code]: 2 }))
  })
})
