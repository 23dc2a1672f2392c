import { expect, test } from 'vitest'
import { redirection } from './shard-link'

test.each([
  ['https://eu.example.org', '', 'https://eu.example.org/?redirected'],
  ['http://localhost:8081/', '#invitation=c', 'http://localhost:8081/?redirected#invitation=c'],
  ['https://user:password@eu.example.org/#code=other', '#code=c', 'https://eu.example.org/?redirected#code=c'],
  ['https://main.example.org:443', '#code=c', undefined],
  ['javascript:alert(1)', '', undefined],
  ['//eu.example.org', '', undefined],
  [undefined, '', undefined],
])('the address %s with the fragment "%s" leads to %s', (address, fragment, expected) => {
  expect(redirection(address, fragment, 'https://main.example.org')).toBe(expected)
})
