import { describe, expect, test } from 'vitest'
import type { Balance, Ledger } from '../api/types'
import { byCount, canUndo, fewerText, filesWithRecords, foldReplaced, hasEnded, importTitle, isBalanced, isUnreadEntry, noteText, pathShortener, segments } from './ledger'

const balance = (stored: number, duplicate: number, superseded: number, rejected: number): Balance => ({
  read: stored + duplicate + superseded + rejected, stored, duplicate, superseded, rejected,
})
const ledger = (more: Partial<Ledger>): Ledger => ({
  id: '1', status: 'done', sample: false, started: '', finished: null, seconds: 1, message: null, replaces: null, without: [], originals: { files: 0, bytes: 0 }, counts: {}, files: [], ...balance(1, 0, 0, 0), ...more,
})
const file = (path: string) => ({ path }) as Ledger['files'][number]
const sum = (b: Balance) => segments(b).reduce((s, p) => s + p.width, 0)

describe('the balance', () => {
  test('every record has one outcome', () => expect(isBalanced(balance(5, 3, 1, 2))).toBe(true))
  test('a missing record is noticed', () => expect(isBalanced({ ...balance(5, 3, 1, 2), read: 12 })).toBe(false))
  test('the bar is always full', () => {
    for (const b of [balance(1, 0, 0, 0), balance(1e6, 1, 1, 1), balance(0, 8123, 0, 0), balance(812, 0, 44, 0)]) expect(sum(b)).toBeCloseTo(100, 9)
  })
  test('nothing read is an empty bar', () => expect(sum(balance(0, 0, 0, 0))).toBe(0))
  test('one reject in a million is still seen', () => expect(segments(balance(1e6, 0, 0, 1)).at(-1)?.width).toBe(1))
  test('an outcome without records takes no width', () => expect(segments(balance(9, 0, 0, 1))[1]?.width).toBe(0))
})

describe('imports', () => {
  test('which have ended', () => expect((['queued', 'running', 'waiting', 'done', 'failed', 'undone'] as const).map(hasEnded)).toEqual([false, false, false, true, true, true]))
  test('an import that left nothing cannot be undone', () => expect(canUndo(ledger({ ...balance(0, 0, 0, 4) }))).toBe(false))
  test('an import that left nothing but the copy of its file can', () => expect(canUndo(ledger({ ...balance(0, 0, 0, 4), originals: { files: 1, bytes: 9 } }))).toBe(true))
  test('an import that only supports known records can', () => expect(canUndo(ledger({ ...balance(0, 4, 0, 0) }))).toBe(true))
  test('what was undone cannot be undone again', () => expect(canUndo(ledger({ status: 'undone' }))).toBe(false))
  test('an import has the name of its files', () => {
    expect(importTitle(ledger({ files: [file('a/x.zip!T/R.json'), file('a/x.zip!T/S.json')] }))).toBe('x.zip')
    expect(importTitle(ledger({ files: [file('x-1.zip!R.json'), file('x-2.zip!S.json')] }))).toBe('x-1.zip and 1 more')
    expect(importTitle(ledger({ sample: true }))).toBe('Sample data')
  })
  test('an import of folders has their names', () => {
    const title = (...paths: string[]) => importTitle(ledger({ files: paths.map((path) => file(path)) }))
    expect(title('Pictures/* (photo)')).toBe('Pictures')
    expect(title('Pictures/* (photo)', 'Pictures/* (video)', 'Pictures/2019/notes.txt')).toBe('Pictures')
    expect(title('Pictures/* (photo)', 'Pictures/a.txt', 'Mail/* (eml)')).toBe('Pictures and 1 more')
  })
  test('notes name no option of the command line', () => {
    expect([
      'The times have no time zone; assumed UTC. Use --zone to change it.',
      'The date order is ambiguous; assumed day first (dmy). Use --date-order mdy or ymd to change it. Some text is not UTF-8. Use --encoding to change it.',
      'No columns were found. Check the encoding, or use --encoding auto.',
      '--date-order had no effect: the dates are unambiguous.',
    ].map(noteText)).toEqual([
      'The times have no time zone; assumed UTC.',
      'The date order is ambiguous; assumed day first (dmy). Some text is not UTF-8.',
      'No columns were found. Check the encoding.',
      '“Date order” had no effect: the dates are unambiguous.',
    ])
  })
  test('an archive that only contains files is not listed itself', () => {
    const f = (path: string, read: number, message: string | null = null) => ({ path, read, message }) as Ledger['files'][number]
    const paths = (...files: Ledger['files']) => filesWithRecords(ledger({ files })).map((x) => x.path)
    expect(paths(f('x.zip', 0), f('x.zip!/R.json', 9))).toEqual(['x.zip!/R.json'])
    expect(paths(f('x.zip', 0, 'Cut off.'), f('x.zip!/R.json', 9))).toEqual(['x.zip', 'x.zip!/R.json'])
    expect(paths(f('empty.json', 0))).toEqual(['empty.json'])
  })
  test('entries of an archive in an unknown format are recognised', () => {
    const f = (path: string, format: string) => ({ path, format, read: 0, status: 'done' }) as Ledger['files'][number]
    expect([f('x.zip!/a.html', 'unknown'), f('a.html', 'unknown'), f('x.zip!/R.json', 'google-records')].map(isUnreadEntry)).toEqual([true, false, false])
  })
  test('the archive is named once, unless there are several', () => {
    const one = ledger({ files: [file('x.zip'), file('x.zip!/T/R.json')] })
    const two = ledger({ files: [file('x.zip!/T/R.json'), file('y.zip!/T/R.json')] })
    expect(['x.zip!/T/R.json', 'x.zip'].map(pathShortener(one))).toEqual(['T/R.json', 'x.zip'])
    expect(['x.zip!/* (meta-messages)', 'x.zip!/T/*'].map(pathShortener(one))).toEqual(['Files in x.zip', 'Files in T'])
    expect(pathShortener(two)('x.zip!/T/R.json')).toBe('x.zip!/T/R.json')
  })
  test('the largest count first', () => expect(byCount({ a: 1, b: 9, c: 9 })).toEqual([['b', 9], ['c', 9], ['a', 1]]))
})

describe('reading again', () => {
  const ids = (ledgers: Ledger[]) => foldReplaced(ledgers).map((f) => [f.ledger.id, ...f.earlier.map((e) => e.id)].join(' < '))
  test('the import that took the place of others stands for them', () =>
    expect(ids([ledger({ id: 'c', replaces: 'b' }), ledger({ id: 'x' }), ledger({ id: 'b', replaces: 'a', status: 'replaced' }), ledger({ id: 'a', status: 'replaced' })])).toEqual(['c < b < a', 'x']))
  test('an import that still stands is not folded away', () => expect(ids([ledger({ id: 'b', replaces: 'a' }), ledger({ id: 'a' })])).toEqual(['b', 'a']))
  test('an automatic re-read that gave way is not listed', () =>
    expect(ids([ledger({ id: 'c', replaces: 'a' }), ledger({ id: 'b', replaces: 'a', status: 'replaced', automatic: true }), ledger({ id: 'a', status: 'replaced' })])).toEqual(['c < a']))
  test('undone imports are not listed, nor those that they replaced', () =>
    expect(ids([ledger({ id: 'b', replaces: 'a', status: 'undone' }), ledger({ id: 'a', status: 'replaced' }), ledger({ id: 'c', status: 'undone' }), ledger({ id: 'd' })])).toEqual(['d']))
  test('what a newer reading found less of is told in words', () =>
    expect(fewerText([{ kind: 'stay', before: 1240, after: 38 }, { kind: 'odd-thing', before: 2, after: 1 }])).toBe('38 stays instead of 1,240, 1 odd thing instead of 2'))
})
