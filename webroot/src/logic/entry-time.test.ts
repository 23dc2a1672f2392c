import { expect, test } from 'vitest'
import { entryClock, entryZoneLabel } from './entry-time'
import { clock } from '../words/format'

const start = Date.parse('2016-11-14T14:25:41Z')
const shown = (time: string) => clock(`2016-11-14T${time}:00Z`, 'UTC')

test('an entry in another zone has its local time and names the offset', () => {
  const run = { start, zone: 'America/Los_Angeles' }
  expect(entryClock(run, 'UTC')).toBe(shown('06:25'))
  expect(entryClock(run, 'UTC', start + 300_000)).toBe(shown('06:30'))
  expect(entryZoneLabel(run, 'UTC')).toBe('UTC−8')
  expect(entryZoneLabel(run, 'America/Vancouver')).toBe('')
})

test('a recorded offset counts as a zone', () => {
  expect(entryClock({ start, zone: '+05:45' }, 'UTC')).toBe(shown('20:10'))
  expect(entryZoneLabel({ start, zone: '+05:45' }, 'UTC')).toBe('UTC+5:45')
  expect(entryZoneLabel({ start, zone: 'UTC' }, 'Europe/Berlin')).toBe('UTC')
})

test('an entry without a known zone has that of the day', () => {
  for (const entry of [{ start }, { start, zone: 'Mars/Olympus' }]) {
    expect(entryClock(entry, 'Europe/Berlin')).toBe(shown('15:25'))
    expect(entryZoneLabel(entry, 'Europe/Berlin')).toBe('')
  }
})
