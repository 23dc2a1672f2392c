import { expect, test } from 'vitest'
import { type Choices, localeOf } from './locale'

test.each<[string, string[], Choices, string]>([
  ['an American', ['en-US', 'en'], {}, 'en-US miles 12h week 0'],
  ['a Briton', ['en-GB', 'en'], {}, 'en-GB miles 24h week 1'],
  ['a German', ['de-DE', 'de', 'en-US', 'en'], {}, 'de-DE km 24h week 1'],
  ['a German who chose English', ['de-DE', 'de', 'en-US', 'en'], { language: 'en' }, 'en-DE km 24h week 1'],
  ['somebody with an American browser who chose German', ['en-US', 'en'], { language: 'de' }, 'de-DE km 24h week 1'],
  ['a French person, who reads English', ['fr-FR', 'fr', 'en-US', 'en'], {}, 'en-FR km 24h week 1'],
  ['an Egyptian', ['ar-EG'], {}, 'en-EG km 12h week 6'],
  ['an Austrian', ['de-AT'], {}, 'de-AT km 24h week 1'],
  ['an American who chose all of it', ['en-US'], { miles: false, hour12: false, firstWeekday: 1 }, 'en-US km 24h week 1'],
])('%s', (_, languages, choices, is) => {
  const l = localeOf(languages, choices)
  expect(`${l.tag} ${l.miles ? 'miles' : 'km'} ${l.hour12 ? 12 : 24}h week ${l.firstWeekday}`).toBe(is)
})
