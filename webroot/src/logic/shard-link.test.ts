import { expect, test } from 'vitest'
import { handoverFragment, pageAfterHandover, redirection } from './shard-link'
import { codeIn } from './url'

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

test.each([
  ['#/search?find=caf%C3%A9&entry=1', '#/search?find=caf%C3%A9&entry=1'],
  ['', '#/life'],
  ['#code=other', '#/life'],
])('a handover from "%s" continues at %s', (hash, expected) => {
  const fragment = handoverFragment('a-b', hash)
  expect([codeIn(fragment), pageAfterHandover(fragment)]).toEqual(['a-b', expected])
})

test('a printed link is no handover', () => expect(pageAfterHandover('#code=a')).toBeUndefined())
