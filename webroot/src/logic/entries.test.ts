import { describe, expect, it } from 'vitest'
import type { Entry } from '../api/types'
import { entriesOf, factsOf, isRoomy, nameOf, rowsOf } from './entries'
import type { Part } from './story'

const entry = (kind: Entry['kind'], start: number): Entry => ({ id: `${kind}${start}`, kind, start, sources: ['x'] })
const part = (from: number, to: number): Part => ({ kind: 'gap', from, to, zone: 'UTC' })

describe('the entries of a day', () => {
  it('stand by themselves when they are few, and are folded when there are many', () => {
    const rows = rowsOf([entry('message', 1), entry('web_visit', 2), entry('search', 3), entry('media', 4), entry('media', 5), entry('web_visit', 6)])
    expect(rows.map((r) => [r.family, r.at, r.entries.length])).toEqual([['mail', 1, 1], ['web', 2, 3], ['photo', 4, 2]])
  })

  it('show the subjects of emails on a day with few rows', () => {
    const mails = [1, 2, 3].map((at) => entry('message', at))
    expect([isRoomy([mails]), isRoomy(Array.from({ length: 7 }, () => mails))]).toEqual([true, false])
    expect([rowsOf(mails, true).length, rowsOf(mails).length]).toEqual([3, 1])
  })

  it('belong to the stay or way during which they began', () => {
    const at = entriesOf([part(10, 20), part(20, 30)], [entry('sleep', 3), entry('note', 19), entry('note', 20), entry('note', 30)])
    expect(at.map((e) => e.map((x) => x.start))).toEqual([[3, 19], [20, 30]])
  })

  it('of a sport belong to the way on which it mostly was', () => {
    const at = entriesOf([part(10, 20), part(20, 30)], [{ ...entry('workout', 19), end: 31 }])
    expect(at.map((e) => e.length)).toEqual([0, 1])
  })

  it('tell the values of their sources as text', () => {
    expect(factsOf({ a: [1, { b: 'c' }], d: null, e: true })).toEqual([['a', '1, b: c'], ['e', 'true']])
  })
})

it('people are called by their name, or by their address if they have none', () =>
  expect(['Ada King <ada@example.org>', 'ada@example.org', '<ada@example.org>'].map(nameOf)).toEqual(['Ada King', 'ada@example.org', '<ada@example.org>']))
