import type { Balance, Fewer, ImportStatus, Ledger, LedgerFile, Progress } from '../api/types'
import { w } from '../words'

const OUTCOMES = ['stored', 'duplicate', 'superseded', 'rejected'] as const

interface Segment {
  key: (typeof OUTCOMES)[number]
  count: number
  /** Percent of the bar. All segments add up to 100. */
  width: number
}

/** Whether every record has exactly one outcome. */
export const isBalanced = (b: Balance): boolean => b.read === b.stored + b.duplicate + b.superseded + b.rejected

/** The segments of a balance bar. Segments below `least` percent are widened to that, so that they can be seen; the others shrink. */
export function segments(b: Balance, least = 1): Segment[] {
  const sum = OUTCOMES.reduce((s, key) => s + b[key], 0)
  const exact = OUTCOMES.map((key) => ({ key, count: b[key], width: sum ? (b[key] / sum) * 100 : 0 }))
  const thin = exact.filter((s) => s.count > 0 && s.width < least)
  const wide = exact.filter((s) => s.width >= least)
  const widthForWide = 100 - thin.length * least
  const taken = wide.reduce((s, w) => s + w.width, 0)
  return exact.map((s) => {
    if (s.count === 0) return s
    return { ...s, width: s.width < least ? least : (s.width / taken) * widthForWide }
  })
}

export const hasEnded = (s: ImportStatus): boolean => !['queued', 'running', 'waiting', 'paused'].includes(s)
/** Whether anything of an import is in the lake, be it only the copy of a file that could not be read. */
export const canUndo = (l: Ledger): boolean => ['done', 'failed', 'cancelled'].includes(l.status) && l.stored + l.duplicate + l.originals.files > 0

/** Whether an archive has more or fewer records than it declares. */
export const hasCountMismatch = (l: Ledger): boolean => l.declared?.some((count) => count.declared !== count.found) ?? false

/** Whether the lake may know where the files of an import are. */
export const canReadAgain = (l: Ledger): boolean => ['done', 'failed', 'cancelled'].includes(l.status)

/** Share of the bytes read, 0 to 1. */
export const progressShare = (p: Progress): number => (p.totalBytes > 0 ? Math.min(1, p.bytes / p.totalBytes) : 0)

export const importTitle = (l: Ledger): string => {
  if (l.sample) return w.add.sampleName
  const paths = l.files.map((f) => shownPath(f.path.split('!')[0] ?? f.path).split('/').filter(Boolean))
  const [first] = paths
  if (!first) return w.add.nameless
  // The file or folder that contains everything, or else the first of those that were handed in.
  const shared = first.findIndex((name, i) => paths.some((path) => path[i] !== name))
  if (shared !== 0) return first.at(shared < 0 ? -1 : shared - 1) ?? w.add.nameless
  return w.add.andMore(first[0] ?? '', new Set(paths.map(([name]) => name)).size - 1)
}

/** A path for people. The server lists all photos of a folder in one line, named `* (photo)`; that becomes the folder. */
export const shownPath = (path: string): string => path.replace(/\/\*(?: \([^/]*\))?$/, '/')

const OPTIONS = { zone: 'zone', 'date-order': 'dateOrder', encoding: 'encoding', columns: 'columns', currency: 'currency', 'account-name': 'account', 'decimal-mark': 'decimalMark' } as const

/** A reader's note without its advice for the command line. The page has a form for these options. */
const plainNote = (message: string): string =>
  message
    .replace(/ ?Use --(?:zone|date-order|encoding|currency|account-name|decimal-mark)\b[^.]*\./g, '')
    .replace(/, or use --encoding auto/g, '')
    .replace(/Use --columns with an empty account= if[^.]*\./, 'If they are the counterparties’, choose “Not used” for their column.')
    .replace('Use --columns with the role debit if they are spending.', 'If they are spending, choose “Money out” for their column.')
    .replace(/--(zone|date-order|encoding|columns|currency|account-name|decimal-mark)\b/g, (_, flag: keyof typeof OPTIONS) => `“${w.add.options.names[OPTIONS[flag]]}”`)

/** A reader's note in the language of the page. */
export const noteText = (message: string): string => w.add.note(plainNote(message))

/** The `lang` of a note that was not translated. */
export const noteLanguage = (message: string): string | undefined => (noteText(message) === plainNote(message) ? 'en' : undefined)

/** The first problem inside an intact archive. Its message is `archive!/file: reason (and 2 more)`, once for each level. */
export function findInnerProblem({ path, partial, message }: LedgerFile): { name: string; reason: string; more: number } | undefined {
  const prefix = `${path}!/`
  if (!partial || !message?.startsWith(prefix)) return undefined
  const [, name, reason = '', counts = ''] = /^(.+?): ([A-Z][A-Za-z]* .*?)((?: \(and \d+ more\))*)$/s.exec(message.slice(message.lastIndexOf(prefix) + prefix.length)) ?? []
  return name ? { name, reason, more: [...counts.matchAll(/\d+/g)].reduce((sum, [n]) => sum + Number(n), 0) } : undefined
}

/** An import, and the earlier ones whose place it has taken, newest first. */
export interface FoldedImport {
  ledger: Ledger
  earlier: Ledger[]
}

/** Folds imports whose files were read again under the import that has done so. So nothing counts twice. Undone imports are dropped. */
export function foldReplaced(all: Ledger[]): FoldedImport[] {
  const replacedIds = new Set(all.map((l) => l.replaces))
  // An automatic re-read that gave way to the user was begun again, and has left nothing of its own.
  const ledgers = all.filter((l) => !(l.automatic && l.status === 'replaced' && !replacedIds.has(l.id)))
  const replacedBy = new Map(ledgers.map((l) => [l.replaces, l]))
  const isFolded = (l: Ledger): boolean => l.status === 'replaced' && replacedBy.has(l.id)
  const earlier = (l: Ledger): Ledger[] => {
    const replaced = ledgers.find((o) => o.id === l.replaces)
    return replaced && replacedBy.get(replaced.id) === l && isFolded(replaced) ? [replaced, ...earlier(replaced)] : []
  }
  return ledgers.filter((l) => l.status !== 'undone' && !isFolded(l)).map((ledger) => ({ ledger, earlier: earlier(ledger) }))
}

/** "38 stays instead of 40, 1 path instead of 2". */
export const fewerText = (fewer: Fewer[]): string => fewer.map((f) => w.add.fewerOf(f.kind, f.after, f.before)).join(', ')

/** Leaves out archives that only contain other files. */
export const filesWithRecords = (l: Ledger): LedgerFile[] => l.files.filter((f) => f.read > 0 || f.message !== null || !l.files.some((o) => o.path.startsWith(`${f.path}!`)))

/** Whether this is an entry of an archive that was not read because no reader knows its format, such as an index page. */
export const isUnreadEntry = (f: LedgerFile): boolean => f.path.includes('!/') && f.format === 'unknown' && f.read === 0 && f.status !== 'failed'

/** A function that shortens paths: it removes the name of the archive if all files are in the same one. */
export function pathShortener(l: Ledger): (path: string) => string {
  const archives = new Set(l.files.map((f) => f.path.split('!/')[0]))
  const shorten = (path: string) => (archives.size === 1 && path.includes('!/') ? path.slice(path.indexOf('!/') + 2) : path)
  return (path) => (shownPath(path) === path ? shorten(path) : w.add.filesWithin(shorten(shownPath(path).replace(/!?\/$/, ''))))
}

/** Names and counts, the largest count first. */
export const byCount = (counts: Record<string, number>): [string, number][] =>
  Object.entries(counts).sort((a, b) => b[1] - a[1] || a[0].localeCompare(b[0]))

/** Whether the reader of a file noted something about it, such as an assumed time zone. */
export const hasAssumption = (f: LedgerFile): boolean => f.status === 'done' && !f.partial && f.read > 0 && f.message !== null && !f.readAgain

/** The read options that the user chose for a file. */
export const chosenOptions = (f: LedgerFile): [string, string][] => Object.entries(f.options ?? {}).filter(([, value]) => value !== 'auto')

/** Whether to offer other read options for a file: its reader guessed, or the user chose some before. */
export const offersOptions = (f: LedgerFile): boolean => Object.keys(f.options ?? {}).length > 0 && !f.readAgain && (f.message !== null || chosenOptions(f).length > 0)
