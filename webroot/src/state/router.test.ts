import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => vi.unstubAllGlobals())

test('a request that ends after its page was left does not change the next page', async () => {
  vi.stubGlobal('location', { hash: '#/day/2019-10-12' })
  vi.stubGlobal('history', { replaceState: vi.fn() })
  vi.stubGlobal('addEventListener', vi.fn())
  const { router } = await import('./router.svelte')
  router.updateOn('settings', { id: 'data' })
  expect(router.route.id).toBe('2019-10-12')
  router.updateOn('day', { id: '2019-10-13' })
  expect(router.route.id).toBe('2019-10-13')
})
