import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { NO_STREETS } from '../streets/maps'
import { VisitError } from './client'
import type { View } from './view'
import { Visit } from './visit.svelte'

const page = { hidden: false }

beforeEach(() => {
  page.hidden = false
  vi.useFakeTimers()
  vi.stubGlobal('document', page)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

async function open(kind: View['kind'], lifetime = 3_600_000) {
  const shown: View = { kind, title: '', from: null, to: null, expires: new Date(Date.now() + lifetime).toISOString(), bounds: [5, 52, 6, 53], distance_m: 0, position: null, days: [] }
  const client = { view: vi.fn(() => Promise.resolve(structuredClone(shown))), status: vi.fn(() => Promise.resolve()), streets: vi.fn(() => Promise.resolve(NO_STREETS)) }
  const visit = new Visit(client)
  await visit.check()
  return { visit, ...client }
}

test.each(['live', 'trip', 'album'] as const)('a revoked %s link is dropped within five seconds, and not checked again', async (kind) => {
  const { visit, view, status } = await open(kind)
  for (const request of [view, status]) request.mockRejectedValue(new VisitError('unknown', 404))
  await vi.advanceTimersByTimeAsync(5000)
  expect([visit.view, visit.problem, vi.getTimerCount()]).toEqual([undefined, 'unknown', 0])
})

test('an unchanged view stays the same object, so that nothing is drawn again', async () => {
  const { visit, view, streets } = await open('live')
  const before = visit.view
  await vi.advanceTimersByTimeAsync(10_000)
  expect(visit.view).toBe(before)
  expect([view.mock.calls.length, streets.mock.calls.length]).toEqual([3, 1])
})

test('days are read again only once a minute', async () => {
  const { view } = await open('trip')
  await vi.advanceTimersByTimeAsync(119_000)
  expect(view).toHaveBeenCalledTimes(2)
})

test('a link is checked when it expires', async () => {
  const { visit, status } = await open('day', 1000)
  status.mockRejectedValue(new VisitError('expired', 410))
  await vi.advanceTimersByTimeAsync(1500)
  expect([visit.view, visit.problem]).toEqual([undefined, 'expired'])
})

test('without the server, a view stays until it expires', async () => {
  const { visit, view } = await open('live', 20_000)
  view.mockRejectedValue(new TypeError('Failed to fetch'))
  await vi.advanceTimersByTimeAsync(15_000)
  expect([visit.view?.kind, visit.problem]).toEqual(['live', 'unavailable'])
  await vi.advanceTimersByTimeAsync(5000)
  expect(visit.view).toBeUndefined()
})

test('a rate limit is waited out', async () => {
  const { visit, view } = await open('live')
  view.mockRejectedValueOnce(new VisitError('limited', 429, 30))
  await vi.advanceTimersByTimeAsync(33_000)
  expect(visit.problem).toBe('limited')
  await vi.advanceTimersByTimeAsync(1000)
  expect(visit.problem).toBeUndefined()
})

test('a hidden page makes no requests', async () => {
  const { view } = await open('live')
  page.hidden = true
  await vi.advanceTimersByTimeAsync(60_000)
  expect(view).toHaveBeenCalledOnce()
})

test('a late response does not bring back a revoked view', async () => {
  const { visit, view } = await open('trip')
  const shown = visit.view!
  view.mockReturnValueOnce(new Promise((done) => setTimeout(() => done(shown), 1000))).mockRejectedValueOnce(new VisitError('unknown', 404))
  void visit.check()
  await visit.check()
  await vi.advanceTimersByTimeAsync(1000)
  expect(visit.view).toBeUndefined()
})
