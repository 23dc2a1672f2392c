import type { Progress, Rereadable } from '../api/types'
import { fileName } from '../words/format'
import { progressShare } from './ledger'

interface RereadSummary {
  /** Whether the lake is correcting something by itself. */
  isBusy: boolean
  /** The imports that it has re-read, and those that it is going to. */
  total: number
  percent: number
  /** The imports that it re-reads only if the user asks. */
  offered: Rereadable['imports']
  /** The paths at which it waits for files. */
  awaited: string[]
  /** The names of the files that cannot return. */
  gone: string[]
  /** Identifies what needs the user; empty if nothing does. */
  noticeKey: string
}

/** `running` is the progress of the lake's own re-read, and `replaced` has the imports that the user is having re-read. */
export function summariseRereads(found: Rereadable, running: Progress | undefined, replaced: (string | null | undefined)[]): RereadSummary {
  const left = found.imports.filter(({ automatic }) => automatic).length
  const waiting = found.imports.filter(({ id, automatic }) => !automatic && !replaced.includes(id))
  const total = found.finished + left
  const done = found.finished + (running && left ? progressShare(running) : 0)
  return {
    isBusy: left > 0 || found.keysWait,
    total,
    percent: total ? Math.floor((100 * done) / total) : 0,
    offered: waiting.filter(({ available }) => available),
    awaited: [...new Set(waiting.flatMap(({ awaited }) => awaited))],
    gone: [...new Set(waiting.flatMap(({ missing, awaited }) => (awaited.length ? [] : missing.map(fileName))))],
    noticeKey: [...waiting.map(({ id }) => id), ...found.unconfirmed].join(),
  }
}
