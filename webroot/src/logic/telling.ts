import type { Archive, Ledger } from '../api/types'
import { w } from '../words'
import { fileName } from '../words/format'
import { countsText, type FileState, foundText, gainOf } from './handover'
import { hasCountMismatch } from './ledger'

/** What a card says: a quiet line with its sign, the title, and a sentence. */
export interface Told {
  about: string
  sign: 'ok' | 'bad' | ''
  title: string
  text: string
}

/** What is known about everything that is handed over and read, see upload/handover.svelte.ts. */
export interface HandoverState {
  phase: 'none' | 'sending' | 'reading' | 'days' | 'waiting' | 'paused' | 'over'
  name: string
  /** The archive of which all files are parts, if they are. */
  archive?: Archive | undefined
  files: FileState[]
  ledgers: Ledger[]
  entries: number
  readShare: number
  secondsLeft: number | undefined
  missingRoom: string | undefined
}

/** With less of the files read than this, nobody can say how much there is. */
const LEAST_SHARE = 0.02

/** A number that does not change with every glance. */
const rounded = (n: number): number => (n < 10_000 ? n : Math.floor(n / 1000) * 1000)

function soFar(h: HandoverState): string {
  const sum = (bytes: (f: FileState) => number) => h.files.reduce((all, f) => all + bytes(f), 0)
  if (h.phase === 'sending') return w.add.bytesOf(sum((f) => f.share * f.bytes), sum((f) => f.bytes))
  if (h.files.length > 1) return w.add.filesIn(h.files.filter((f) => f.state === 'in').length, h.files.filter((f) => f.state === 'bad').length)
  if (!h.entries) return w.add.begins
  const done = rounded(h.entries)
  return h.readShare < LEAST_SHARE ? w.add.entries(done) : w.add.entriesOf(done, Math.max(done, Number((h.entries / h.readShare).toPrecision(2))))
}

/** What is told while something is handed over or read. @param hasLife whether there is a life to look at meanwhile */
export function stateOf(h: HandoverState, hasLife: boolean): Told {
  if (h.phase === 'waiting') {
    const isFull = h.missingRoom !== undefined
    return { about: isFull ? w.add.full : w.add.databaseAway, sign: 'bad', title: w.add.waiting, text: isFull ? w.add.fullText(h.missingRoom ?? '') : w.add.databaseText }
  }
  if (h.phase === 'paused') return { about: w.add.paused(h.name), sign: '', title: h.entries ? w.add.pausedAt(rounded(h.entries)) : w.add.pausedAtOnce, text: w.add.pausedText }
  const isSending = h.phase === 'sending'
  const left = h.secondsLeft === undefined ? '' : `${w.add.left(h.secondsLeft)} `
  if (h.phase === 'days') return { about: w.add.reading(h.name), sign: '', title: w.add.days, text: w.add.daysText }
  return { about: isSending ? w.add.taking(h.name) : w.add.reading(h.name), sign: '', title: soFar(h), text: left + (isSending ? w.add.keepOpen : hasLife ? w.add.goOn : w.add.goesOn) }
}

/** The years of what was gained, such as "2016 to 2019", if it has any. */
function listYears(ledgers: Ledger[]): string[] {
  const years = ledgers.flatMap(({ gained }) => [gained?.first ?? [], gained?.last ?? []].flat()).map((time) => new Date(time).getFullYear())
  return years.length ? [w.add.years(Math.min(...years), Math.max(...years))] : []
}

/** What is told at the end. @param interrupted number of files of an earlier visit of which only a part is here */
export function endOf(h: HandoverState, interrupted: number): Told {
  const bad = h.files.filter((f) => f.state === 'bad').length + interrupted
  const gained = countsText(gainOf(h.ledgers))
  if (!h.ledgers.length) return { about: w.add.partly, sign: 'bad', title: w.add.filesNeedYou(bad), text: '' }
  if (h.ledgers.some((l) => l.status === 'cancelled')) return { about: w.add.stopped, sign: '', title: gained ? w.add.stoppedAt(gained) : w.add.stoppedAtOnce, text: '' }
  const unrecognised = h.ledgers.flatMap((l) => l.unrecognised ?? []).map((u) => fileName(u.archive))
  if (unrecognised.length) return { about: unrecognised.join(', '), sign: 'bad', title: w.importFindings.title, text: gained && w.importFindings.found(gained) }
  const [first] = h.files
  if (!gained && !foundText(h.ledgers)) return { about: bad ? w.add.notRead(first && h.files.length === 1 ? fileName(first.name) : h.name) : w.add.isIn(h.name), sign: bad ? 'bad' : 'ok', title: w.add.nothingFound, text: '' }
  const rejected = h.ledgers.reduce((sum, l) => sum + l.rejected, 0)
  const isKnown = h.ledgers.every((l) => l.read === l.duplicate)
  // A newer export can add one photo and hide another.
  const hasStored = h.ledgers.some((l) => l.stored > 0)
  const unchanged = hasStored ? w.add.onlyUpdated : w.add.nothingGained
  const loss = rejected ? w.add.leftOut(rejected) : bad ? '' : h.ledgers.some(hasCountMismatch) ? w.importFindings.countsDiffer : isKnown ? w.add.nothingNew : gained ? w.add.nothingLost : hasStored ? '' : w.add.onlyDetails
  const good = h.files.length - bad + h.files.filter((f) => f.isIntact).length
  return { about: h.files.length > 1 && (bad || !h.archive) ? w.add.filesAreIn(good) : w.add.isIn(h.name), sign: 'ok', title: `${gained ? `${[gained, ...listYears(h.ledgers)].join(', ')}.` : unchanged} ${loss}`.trim(), text: '' }
}
