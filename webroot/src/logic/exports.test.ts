import { expect, test } from 'vitest'
import type { ExportProgress } from '../api/exports'
import { exportQuery, shareDone } from './exports'

const start: ExportProgress = { id: '', status: 'running', records: 0, totalRecords: 0, files: 0, totalFiles: 0, omittedFiles: 0, bytes: 0, problem: null }

test('originals are requested only for the whole account', () => {
  expect(exportQuery('everything', 'zip', true)).toBe('originals=true')
  expect(exportQuery('points', 'gpx', true)).toBe('kind=points&format=gpx')
})

test('the progress is not complete before the originals are', () => {
  expect(shareDone(start)).toBe(0)
  expect(shareDone({ ...start, records: 3, totalRecords: 4 })).toBe(0.75)
  expect(shareDone({ ...start, records: 4, totalRecords: 4, files: 1, totalFiles: 2 })).toBe(0.75)
})
