import { describe, expect, test } from 'vitest'
import type { Ledger } from '../api/types'
import type { FileState } from './handover'
import { endOf, type HandoverState, stateOf } from './telling'

const files = (...states: FileState['state'][]): FileState[] => states.map((state, i) => ({ name: `${i}.json`, bytes: 1e6, state, share: state === 'in' ? 1 : 0.5, text: '' }))
const now = (more: Partial<HandoverState>): HandoverState => ({
  phase: 'reading', name: 'Google Timeline', files: files('reading'), ledgers: [], entries: 935_120, readShare: 0.62, secondsLeft: 118, missingRoom: undefined, ...more,
})
const ended = (more: Partial<Ledger>, points = 1_503_218): Ledger =>
  ({ status: 'done', read: points, stored: points, duplicate: 0, rejected: 0, files: [], counts: points ? { point: points } : {}, ...more }) as Ledger

describe('while files are read', () => {
  test('it says how much of how much, and how long it takes in words', () =>
    expect(stateOf(now({}), true)).toEqual({ about: 'Importing Google Timeline', sign: '', title: '935,000 of about 1.5 million records', text: 'About 2 minutes left. You can keep browsing in the meantime.' }))
  test('several files are counted, and those that need the person', () => {
    const title = (...states: FileState['state'][]) => stateOf(now({ files: files(...states) }), true).title
    expect(title('in', 'in', 'bad', 'reading')).toBe('2 files imported, 1 failed')
    expect(title('reading', 'waits')).toBe('0 files imported')
    expect(title('in', 'reading')).toBe('1 file imported')
    expect(title('bad', 'reading')).toBe('0 files imported, 1 failed')
  })
  test('while they are sent, the page has to stay open', () => {
    const told = stateOf(now({ phase: 'sending', files: files('sending').map((f) => ({ ...f, bytes: 1e8 })), secondsLeft: undefined }), true)
    expect([told.title.replace(/\s/g, ' '), told.text]).toEqual(['50 MB of 100 MB', 'Keep this page open until the upload finishes.'])
  })
  test('it rests when somebody has paused it', () =>
    expect(stateOf(now({ phase: 'paused' }), true)).toMatchObject({ about: 'Paused: Google Timeline', title: '935,000 records read so far', text: 'You can resume at any time, even after restarting the server.' }))
  test('on a full disk it says that all is safe and what is missing', () =>
    expect(stateOf(now({ phase: 'waiting', missingRoom: '6.2 GB' }), true)).toEqual({
      about: 'The disk is full', sign: 'bad', title: 'Import on hold. Your progress is saved.', text: 'About 6.2 GB more is needed. The import resumes automatically when space is available.',
    }))
})

describe('the end is one sentence', () => {
  const end = (ledgers: Ledger[], all = files('in')) => endOf(now({ phase: 'over', ledgers, files: all }), 0)
  test('it says what was gained, not what was read', () => expect(end([ended({ gained: { counts: { photo: 2 }, first: '2018-01-01T00:00:00Z', last: '2019-12-31T12:00:00Z' } }), ended({ gained: { counts: { photo: 1 }, first: '2016-06-01T00:00:00Z', last: '2016-06-01T00:00:00Z' } })])).toMatchObject({ about: 'Imported Google Timeline', sign: 'ok', title: '3 photos, 2016 to 2019. No errors.' }))
  test('lines left out are counted', () => expect(end([ended({ rejected: 1204 })]).title).toBe('1.5 million points. 1,204 records rejected.'))
  test('all of it was known', () => expect(end([ended({ duplicate: 1_503_218, stored: 0, gained: { counts: {} } })]).title).toBe('Nothing new. All records were already imported.'))
  test('other versions are not new', () => expect(end([ended({ stored: 0, superseded: 1_503_218, gained: { counts: {} } })]).title).toBe('Nothing new. The files have other details of what was already imported.'))
  test('a new record beside a hidden one is an update', () => expect(end([ended({ gained: { counts: {} } })]).title).toBe('Your lake was updated. No page has more items than before.'))
  test('it never says that nothing is lost when a file is bad', () => expect(end([ended({})], files('in', 'in', 'bad'))).toMatchObject({ about: 'Imported 2 files', title: '1.5 million points.' }))
  test('what was read before somebody stopped it is in', () => expect(end([ended({ status: 'cancelled' }, 7988)])).toMatchObject({ about: 'Import stopped', title: 'Imported 7,988 points. The rest was skipped.' }))
  test('a file that cannot be read', () => expect(end([ended({ status: 'failed' }, 0)], files('bad'))).toMatchObject({ sign: 'bad', title: 'No records found.' }))
  test('files of an earlier visit need the person', () => expect(endOf(now({ phase: 'none', files: [] }), 1).title).toBe('1 file needs attention'))
})
