import type { Archive, ImportId, Ledger } from '../api/types'
import { w } from '../words'
import { dateTime, dayOf } from '../words/format'
import { type FoldedImport, importTitle } from './ledger'

/** One row of what was read earlier: an import, or all imports that brought parts of one archive. */
export interface ImportRow {
  id: string
  title: string
  archive?: Archive | undefined
  imports: FoldedImport[]
}

/** The archive of which an import brought parts, if it has one. */
export const archiveOf = (id: ImportId, archives: Archive[]): Archive | undefined => archives.find((a) => a.imports.includes(String(id)))

export const archiveTitle = (a: Archive): string => w.add.archive(dayOf(a.created))

/** Numbers in their order as words: "1 to 3, 7". */
export function ranges(numbers: number[]): string {
  const runs: [first: number, last: number][] = []
  for (const n of numbers) {
    const run = runs.at(-1)
    if (run?.[1] === n - 1) run[1] = n
    else runs.push([n, n])
  }
  return runs.map(([first, last]) => (first === last ? String(first) : w.add.numbersTo(first, last))).join(', ')
}

/** What is known about the parts of an archive: those that are missing, or that nobody here knows whether more follow. */
export const partsText = (a: Archive): string =>
  a.missing.length ? w.add.partsMissing(ranges(a.missing), a.missing.length) : w.add.partsHere(ranges(a.parts), a.parts.length)

/** The imports as rows: parts of one archive are one, where the newest of them stands. */
export function importRows(list: FoldedImport[], archives: Archive[]): ImportRow[] {
  const rows = new Map<string, ImportRow>()
  for (const f of list) {
    const archive = archiveOf(f.ledger.id, archives)
    const id = archive?.name ?? String(f.ledger.id)
    const row = rows.get(id) ?? { id, title: archive ? archiveTitle(archive) : f.ledger.connection ? dateTime(f.ledger.started) : importTitle(f.ledger), archive, imports: [] }
    row.imports.push(f)
    rows.set(id, row)
  }
  return [...rows.values()]
}

/** The archives of which these imports brought parts. */
export const archivesOf = (ledgers: Ledger[], archives: Archive[]): Archive[] => archives.filter((a) => ledgers.some((l) => a.imports.includes(String(l.id))))
