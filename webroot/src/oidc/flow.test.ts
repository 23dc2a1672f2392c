import { expect, test, vi } from 'vitest'

const home = vi.hoisted(() => ({ url: '' }))
vi.mock('../api/oidc', async () => {
  const { ApiError } = await import('../api/http')
  return { completeSignIn: () => Promise.reject(new ApiError(409, 'The account is elsewhere.', 'shard-elsewhere', home.url)) }
})
const storage = { getItem: () => null }
vi.stubGlobal('localStorage', storage)
vi.stubGlobal('sessionStorage', storage)
const { complete } = await import('./flow')

const FLOW = { purpose: 'sign-in', hash: '#/settings', secret: 'secret' } as const
const QUERY = new URLSearchParams('state=state&code=code')

test('a sign-in continues at its shard, without the code', async () => {
  home.url = 'https://eu.example.org'
  expect(await complete(FLOW, QUERY)).toBe('https://eu.example.org/oidc-callback?continue#/settings')
})

test('shards that point at each other cannot send the browser in a circle', async () => {
  home.url = 'https://eu.example.org'
  await expect(complete({ ...FLOW, isContinued: true }, QUERY)).rejects.toThrow('The account is elsewhere.')
})

test('an address that is not HTTP is not opened', async () => {
  home.url = 'javascript:alert(1)'
  await expect(complete(FLOW, QUERY)).rejects.toThrow('The account is elsewhere.')
})
