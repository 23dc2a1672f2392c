import { describe, expect, test } from 'vitest'
import type { Ledger, LedgerFile, Progress } from '../api/types'
import { filesOf, foundText, type ImportState, missingRoom, nameOf, sentState, shareOf, sourceName, sourceRows } from './handover'

const file = (path: string, more: Partial<LedgerFile> = {}): LedgerFile => ({
  path, format: 'gpx', status: 'done', read: 0, stored: 0, duplicate: 0, superseded: 0, rejected: 0, rejects: [], elements: {}, observations: {}, counts: {}, partial: false, message: null, bytes: 100,
  readAgain: null, fewer: [], ...more,
})
const ledger = (files: LedgerFile[], more: Partial<Ledger> = {}): Ledger => ({
  id: '1', status: 'running', sample: false, started: '', finished: null, seconds: 1, message: null, replaces: null, without: [], originals: { files: 0, bytes: 0 }, read: 0, stored: 0, duplicate: 0, superseded: 0,
  rejected: 0, counts: {}, files, ...more,
})
const progress = (more: Partial<Progress>) => ({ status: 'running', bytes: 0, totalBytes: 300, records: 0, ...more }) as Progress
const handed = ['a.gpx', 'b.zip', 'c.gpx'].map((name) => ({ name, bytes: 100 }))

describe('several files', () => {
  test('each has its own state while they are read one after the other', () => {
    const now: ImportState = { handed, ledger: ledger([file('a.gpx', { read: 9, counts: { point: 9 } }), file('b.zip')]), progress: progress({ file: 'b.zip!/x.gpx', bytes: 162 }) }
    expect(filesOf(now).map((f) => [f.name, f.state, f.text, f.share])).toEqual([['a.gpx', 'in', '9 points', 1], ['b.zip', 'reading', '', 0.62], ['c.gpx', 'waits', 'queued', 0]])
  })
  test('one that somebody else handed in is named as soon as it is read', () =>
    expect(filesOf({ handed: [], progress: progress({ file: 'x.zip!/a.gpx', bytes: 30 }) }).map((f) => [f.name, f.state, f.share])).toEqual([['x.zip', 'reading', 0.1]]))
  test('a bad one says what is wrong, without advice on formats', () => {
    const files = [file('a.pdf', { status: 'failed', message: 'This is a PDF. Expected a Google Takeout.' }), file('b.gpx', { status: 'failed', bytes: 0 }), file('c.json', { partial: true }), file('d.gpx', { counts: { stay: 1 } })]
    expect(filesOf({ handed: [], ledger: ledger(files, { status: 'done' }) }).map((f) => [f.state, f.text])).toEqual([
      ['bad', 'This is a PDF.'], ['bad', 'The file is empty. Try downloading it again.'], ['bad', 'The file is damaged or incomplete. The readable part was imported.'], ['in', '1 stay'],
    ])
  })
  test('an encrypted iPhone backup says what to do', () => {
    const files = [file('a.zip', { partial: true }), file('a.zip!/3d', { format: 'imessage', status: 'failed', partial: true, message: 'Back up again.' })]
    expect(filesOf({ handed: [], ledger: ledger(files, { status: 'done' }) })).toMatchObject([{ isIntact: true, text: 'Back up again.' }])
  })
  test('an intact archive names the file in it that is cut off', () => {
    const state = (message: string) => filesOf({ handed: [], ledger: ledger([file('a.zip', { partial: true, message })], { status: 'done' }) })[0]
    expect(state('a.zip!/old/sms.xml: The file is truncated at byte 9.')).toMatchObject({
      state: 'bad', isIntact: true, text: '“old/sms.xml” in this archive could not be read completely. Everything else was imported.',
    })
    expect(state('a.zip!/b.zip: a.zip!/b.zip!/c.gpx: Cannot read past byte 9: the file is truncated. (and 1 more) (and 2 more)')?.text).toMatch(/^“b.zip!\/c.gpx” and 3 more files/)
    expect(state('The archive is truncated or damaged after 1 entry.')?.isIntact).toBe(false)
  })
  test('each is labelled with its source', () =>
    expect(['fitbit-json', 'fit', 'sms-backup', 'meta-messages', 'google-fit-raw', 'owntracks-rec', 'google-saved-list'].map(sourceName))
      .toEqual(['Fitbit', 'GPS tracks', 'SMS', 'Messenger or Instagram', 'Google Fit', 'OwnTracks', 'Google Maps']))
  test('they share one progress, in which reading takes longer than handing over', () => {
    const sent = { name: 'x', bytes: 100, done: 50, phase: 'sending' as const, problem: '' }
    expect(shareOf([sent], [])).toBe(0.125)
    expect(shareOf([], [{ handed, progress: progress({ bytes: 0 }) }])).toBe(0.25)
    expect(shareOf([], [{ handed: [], progress: progress({ bytes: 150 }) }])).toBe(0.5)
    expect(shareOf([{ ...sent, phase: 'failed' }], [{ handed, ledger: ledger([], { status: 'done' }) }])).toBe(1)
  })
  test('one that cannot be sent needs the person', () =>
    expect(sentState({ name: 'x', bytes: 1, done: 0, phase: 'failed', problem: 'It was moved.' })).toMatchObject({ state: 'bad', text: 'It was moved.' }))
})

describe('names', () => {
  test('a single file is called by its source as soon as that is known', () => {
    expect(nameOf([{ name: 'x/Timeline.json', bytes: 1 }], [])).toBe('Timeline.json')
    expect(nameOf([{ name: 'Timeline.json', bytes: 1 }], [ledger([file('Timeline.json', { format: 'google-timeline-android' })])])).toBe('Google Timeline')
    expect(nameOf([{ name: 't.zip', bytes: 1 }], [ledger([file('t.zip', { format: 'zip' }), file('t.zip!/a', { format: 'google-keep' }), file('t.zip!/b')])])).toBe('t.zip')
    expect(nameOf(handed, [])).toBe('3 files')
  })
  test('what was found is counted in the words of its kind', () =>
    expect(foundText([file('a', { counts: { point: 1_503_218, note: 8 } }), file('b', { counts: { note: 30 } })])).toBe('1.5 million points, 38 notes'))
  test('sources that people know by one name are one row', () =>
    expect(sourceRows([
      { feed: 'gpx', fixes: 5, first: '2018-01-01', last: '2018-02-01' }, { feed: 'google.records', fixes: 7, first: '2016-01-01', last: '2019-01-01' },
      { feed: 'google.semantic.path', fixes: 2, first: '2015-05-01', last: '2017-01-01' }, { feed: 'apple.health', fixes: 1, first: '2016-01-01', last: '2016-01-01' },
    ], { note: 3, point: 15, stay: 2 })).toEqual([{ name: 'Google Timeline', years: '2015 to 2019', text: '9 points' }, { name: 'GPS tracks', years: '2018', text: '5 points' }, { name: 'Apple Health', years: '2016', text: '1 point' }, { name: 'Notes', years: '', text: '3 notes' }]))
})

test('a full disk is told apart from a database that is away', () => {
  expect(['the disk is full, about 2.1 GB more are needed', 'the database', null].map(missingRoom)).toEqual(['2.1 GB', undefined, undefined])
})
