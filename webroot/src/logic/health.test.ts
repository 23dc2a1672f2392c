import { expect, test } from 'vitest'
import type { Health } from '../api/types'
import { matterOf } from './health'

const health = (...amiss: string[]): Health => ({
  status: amiss.length ? 'degraded' : 'up',
  parts: ['backups', 'cache', 'derived', 'ingest', 'postgres', 'redis'].map((name) => ({ name, status: amiss.includes(name) ? 'degraded' : 'up', detail: '' })),
})

test('nothing is said while all is well', () => expect(matterOf(health())).toBeUndefined())
test('only the most important thing is said', () => expect(matterOf(health('redis', 'backups', 'postgres'))).toBe('postgres'))
test('backups that are not set up yet are no fault', () =>
  expect([matterOf(health('backups'), 'single'), matterOf(health('backups', 'redis'), 'unconfirmed'), matterOf(health('backups', 'redis'), 'failed')]).toEqual([undefined, 'redis', 'backups']))
test('a part without words of its own is still noticed', () => expect(matterOf(health('cache'))).toBe('other'))
test('a lake that does not answer is away', () => expect(matterOf(undefined)).toBe('away'))
test('a member learns only whether something is wrong', () => expect([matterOf({ status: 'up', parts: [] }), matterOf({ status: 'down', parts: [] })]).toEqual([undefined, 'withheld']))
