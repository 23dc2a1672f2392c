import type { Kind } from '../api/types'
import type { Schemas } from '../schema'
import { w } from '../words'
import { locale } from '../words/locale'

/** A kind of data, with its records in words, such as "92 chat messages, 19 calls". */
export interface KindRow {
  name: string
  text: string
  /** Whether the kind before it includes it. */
  isPart?: boolean
}

type Noun = Schemas['Noun']
export type Counts = Schemas['Counts']

/** Puts the server's counts into words, in its order. */
export const listCounts = (counts: Counts): { noun: Noun; text: string }[] =>
  (Object.entries(counts) as [Noun, number][]).map(([noun, n]) => ({ noun, text: w.entries.many[noun](n) }))

/** Says how many records there are of each sort, and never their sum, which no other page would show. */
export const describeCounts = (counts: Counts): string => listCounts(counts).map(({ text }) => text).join(', ')

/** The counts of several files or imports together. */
export function addCounts(all: Counts[]): Counts {
  const sums: Counts = {}
  for (const [noun, n] of all.flatMap((counts) => Object.entries(counts))) sums[noun] = (sums[noun] ?? 0) + n
  return sums
}

/** Describes each kind of data. The text of a kind without records is empty. */
export const describeKinds = (kinds: Kind[], counts: Counts): KindRow[] =>
  kinds.map(({ name, nouns }) => ({ name, text: listCounts(counts).filter(({ noun }) => nouns.includes(noun)).map(({ text }) => text).join(', ') }))

/** The parts of kinds that can be removed on their own, each with its noun. */
export const PARTS: Record<string, Record<string, Noun>> = { web: { music: 'music', films: 'film' }, documents: { notes: 'note' } }

/** Puts after each kind those of its parts that have records or were left out. */
export function addParts(rows: KindRow[], counts: Counts, without: string[]): KindRow[] {
  return rows.flatMap((row) => {
    const parts = Object.entries(PARTS[row.name] ?? {}).filter(([name, noun]) => counts[noun] || without.includes(name))
    return [row, ...parts.map(([name, noun]) => ({ name, text: w.entries.many[noun](counts[noun] ?? 0), isPart: true }))]
  })
}

/** The name of a kind of data for people. */
export const kindName = (name: string): string => w.add.kinds[name]?.name ?? name

/** Such names in a sentence. */
export const kindNames = (names: string[]): string => new Intl.ListFormat(locale.tag).format(names.map((name) => w.add.kinds[name]?.within ?? name))

/** The page lists appointments and contacts separately; `calendar` means both. */
