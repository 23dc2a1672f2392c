import { expect, test } from 'vitest'
import type { Kind } from '../api/types'
import { kindCounts, kindNames, moveAlbumsToMedia, separateKinds } from './kinds'

const kinds: Kind[] = [{ name: 'places', observations: ['fix', 'stay', 'activity_sample'] }, { name: 'mail', observations: ['message'] }]

test('observations are counted by what people call them', () => {
  expect(kindCounts(kinds, { fix: 10, activity_sample: 30, stay: 2, odd: 1 })).toEqual([{ name: 'places', count: 12 }, { name: 'mail', count: 0 }])
  expect(kindCounts(kinds, { activity_sample: 30 })[0]).toEqual({ name: 'places', count: 30 })
})

test('albums count as photos', () => expect(moveAlbumsToMedia({ memory: 3, media: 5 }, 2)).toEqual({ memory: 1, media: 7 }))

test('names stand in a sentence', () => expect([['mail'], ['mail', 'photos']].map(kindNames)).toEqual(['emails', 'emails and photos']))

test('the calendar is listed as appointments and contacts', () => expect(separateKinds(['mail', 'calendar', 'contacts'])).toEqual(['mail', 'appointments', 'contacts']))
