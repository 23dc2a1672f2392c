import { expect, test } from 'vitest'
import { invitationLink } from './invitation-link'

test.each([
  ['configured', 'http://nas:8080', 'https://server/#invitation=c', false],
  ['network', 'http://localhost:8080', 'https://server/#invitation=c', false],
  ['machine', 'http://[::1]:8080', 'http://[::1]:8080/#invitation=c', true],
  ['network', 'http://nas:8080', 'http://nas:8080/#invitation=c', false],
  ['machine', 'https://proxy', 'https://proxy/#invitation=c', false],
] as const)('a %s address on the page %s gives %s', (reach, page, url, isLocal) => {
  expect(invitationLink({ code: 'c', url: 'https://server/#invitation=c', reach, expires: '' }, new URL(page))).toEqual({ url, isLocal })
})

test('an account on another shard keeps the address of that shard', () => {
  const url = 'http://localhost:8081/#invitation=c'
  expect(invitationLink({ code: 'c', url, reach: 'machine', expires: '' }, new URL('http://localhost:8080'), true)).toEqual({ url, isLocal: true })
})
