import { expect, test } from 'vitest'
import type { Kind } from '../api/types'
import { kindCounts, kindNames, moveAlbumsToMedia, moveToPlaces, separateKinds } from './kinds'

const kinds: Kind[] = [{ name: 'places', observations: ['fix', 'stay', 'activity_sample'] }, { name: 'mail', observations: ['message'] }]

test('observations are counted by what people call them', () => {
  expect(kindCounts(kinds, { fix: 10, activity_sample: 30, stay: 2, odd: 1 })).toEqual([{ name: 'places', count: 12 }, { name: 'mail', count: 0 }])
  expect(kindCounts(kinds, { activity_sample: 30 })[0]).toEqual({ name: 'places', count: 30 })
})

test('region events and the files of location sources count as places', () => {
  const counts = moveToPlaces({ app_use: 2, document: 5, place: 1 }, [{ app_use: 3, document: 1, place: 1 }, { document: 1 }])
  expect(counts).toMatchObject({ app_use: 0, document: 3, place: 5 })
})

test('albums count as photos', () => expect(moveAlbumsToMedia({ memory: 3, media: 5 }, 2)).toEqual({ memory: 1, media: 7 }))

test('names stand in a sentence', () => expect([['mail'], ['mail', 'photos']].map(kindNames)).toEqual(['emails', 'emails and photos']))

test('the calendar is listed as appointments and contacts', () => expect(separateKinds(['mail', 'calendar', 'contacts'])).toEqual(['mail', 'appointments', 'contacts']))
