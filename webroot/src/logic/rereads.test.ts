import { expect, test } from 'vitest'
import type { Progress, Rereadable } from '../api/types'
import { summariseRereads } from './rereads'

const outdated = (id: string, automatic: boolean, missing: string[] = [], awaited: string[] = []) => ({ id, automatic, missing, awaited, available: !missing.length, paths: [] })
const found: Rereadable = { files: 0, finished: 1, keysWait: false, unconfirmed: ['e'], imports: [outdated('a', true), outdated('b', false), outdated('c', false, ['Photos/1.jpg'], ['/usb/Photos']), outdated('d', false), outdated('f', false, ['mail.mbox'])] }

test('counts only what the lake does by itself, with the share of the running import', () => {
  expect(summariseRereads(found, { bytes: 1, totalBytes: 2 } as Progress, [])).toMatchObject({ isBusy: true, total: 2, percent: 75 })
})

test('leaves the rest to the user, unless they have started it', () => {
  expect(summariseRereads(found, undefined, ['d'])).toMatchObject({ offered: [{ id: 'b' }], awaited: ['/usb/Photos'], gone: ['mail.mbox'], noticeKey: 'b,c,f,e' })
})
