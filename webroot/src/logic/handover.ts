import type { ImportStatus, Ledger, LedgerFile, Progress, Source } from '../api/types'
import { w } from '../words'
import { fileName } from '../words/format'
import { addCounts, type Counts, listCounts } from './kinds'
import { findInnerProblem, hasEnded, noteText, shownPath } from './ledger'
import { liveName, sourceName as feedName } from './sources'
import { fileShare, type UploadPhase } from './upload'

/** A file that somebody handed in, with the name they know. */
export interface HandedFile {
  name: string
  bytes: number
}

/** What is told about one file. `share`: how much of it is done, 0 to 1. */
export interface FileState extends HandedFile {
  state: 'waits' | 'sending' | 'arrived' | 'reading' | 'in' | 'bad'
  share: number
  /** What was found in it, or why it needs the person. */
  text: string
  /** Whether the problem is that of a file inside it, so that choosing it again would not help. */
  isIntact?: boolean
}

/** One import as far as it is known: its files, its account and its progress. */
export interface ImportState {
  handed: HandedFile[]
  ledger?: Ledger | undefined
  progress?: Progress | undefined
}

const SOURCES: [RegExp, () => string][] = [
  [/^google.(records|semantic|timeline|settings)/, () => w.add.sources.timeline],
  [/^(gpx|kml|tcx|fit|geojson|nmea|csv)\b/, () => w.add.sources.tracks],
  [/^(ofx|camt|mt940|qif|bank-)/, () => feedName('bank')],
  [/^amazon/, () => feedName('amazon')], [/^pkpass/, () => feedName('wallet')],
  [/^icloud/, () => feedName('icloud.photos')],
  [/keep/, () => w.entries.names.note], [/^netflix/, () => 'Netflix'], [/^lastfm/, () => 'Last.fm'], [/^x\b/, () => 'X'], [/^facebook/, () => 'Facebook'], [/^instagram/, () => 'Instagram'], [/^fitbit/, () => 'Fitbit'],
  [/chrome|activity|browser/, () => w.entries.names.web], [/youtube/, () => w.entries.names.watch],
  [/photo|video/, () => w.entries.names.photo], [/^(mbox|eml|mail)/, () => w.entries.names.mail], [/^ics/, () => w.entries.names.event],
  [/^xlsx/, () => w.add.sources.workbook], [/^sound/, () => w.add.sources.audio], [/^immich/, () => 'Immich'], [/^lake-/, () => 'Datapunk Lake'],
  [/^home-assistant/, () => feedName('homeassistant')], [/^google-saved/, () => feedName('google.places')],
]

/** The formats whose names begin with that of their source. */
const SOURCE_OF_FORMAT = /^(google-(access|contacts|fit|play)|apple-notes|samsung-health|meta|outlook|overland|owntracks|sms|strava|xmp)(?=-)/

/** What people call a source, from the name of a format or a feed. */
export function sourceName(name: string): string {
  const known = SOURCES.find(([pattern]) => pattern.test(name))
  return liveName(name) ?? known?.[1]() ?? feedName((SOURCE_OF_FORMAT.exec(name)?.[0] ?? name).replaceAll('-', '.'))
}

/** The file itself, of a path that may lead into an archive. */
const outer = (path: string): string => path.split('!')[0] ?? path

export const statusOf = (i: ImportState): ImportStatus => i.progress?.status ?? i.ledger?.status ?? 'queued'

const sum = (numbers: number[]): number => numbers.reduce((a, b) => a + b, 0)

/** So many kinds are named of what was found; all of them are in the details. */
const MOST = 6

/** What some imports have added to the pages. Of one that does not say so, it is what its files contain. */
export const gainOf = (ledgers: Ledger[]): Counts => addCounts(ledgers.map((l) => l.gained?.counts ?? l.counts))

/** Counts in a few words: "1.5 million points, 38 notes". */
export function countsText(counts: Counts): string {
  const found = listCounts(counts).map(({ noun, text }) => (noun === 'point' ? w.add.points(counts[noun] ?? 0) : text))
  return (found.length > MOST + 1 ? [...found.slice(0, MOST), w.add.moreKinds(found.length - MOST)] : found).join(', ')
}

/** What some files or imports contain, in words. */
export const foundText = (all: { counts: Counts }[]): string => countsText(addCounts(all.map(({ counts }) => counts)))

/** An encrypted backup or a log without its database. The file is intact, and its message says what to do. */
const needsAction = (f: LedgerFile): boolean => ['imessage', 'apple-notes'].includes(f.format) && f.status === 'failed' && !!f.message

/** What is wrong with a file, in a sentence without advice on formats. */
export function problemOf(f: LedgerFile): string {
  if (needsAction(f)) return w.add.note(f.message ?? '')
  const inner = findInnerProblem(f)
  if (inner) return w.add.innerProblem(inner.name, inner.more)
  if (f.partial) return w.add.cutOff
  if (f.status !== 'failed') return ''
  return f.bytes ? w.add.unreadable(noteText((f.message ?? '').replace(/ Expected an? .*$/, ''))) : w.add.empty
}

/** The files of an import, in the order in which they are read. */
export function filesOf(i: ImportState): FileState[] {
  const listed = i.ledger?.files ?? []
  const now = hasEnded(statusOf(i)) ? undefined : outer(i.progress?.file ?? '')
  const sizes = new Map(i.handed.map((f) => [f.name, f.bytes]))
  for (const f of listed) if (!sizes.has(outer(f.path))) sizes.set(outer(f.path), f.bytes)
  if (now && !sizes.has(now)) sizes.set(now, i.progress?.totalBytes ?? 0)
  let before = 0
  return [...sizes].map(([name, bytes]): FileState => {
    const parts = listed.filter((f) => outer(f.path) === name)
    const bad = parts.find(needsAction) ?? parts.find((f) => f.path === name && problemOf(f)) ?? parts.find(problemOf)
    const read = (i.progress?.bytes ?? 0) - before
    before += bytes
    if (name === now) return { name, bytes, state: 'reading', share: bytes ? Math.max(0, Math.min(1, read / bytes)) : 0, text: '' }
    if (bad) return { name, bytes, state: 'bad', share: 1, text: problemOf(bad), isIntact: needsAction(bad) || !!findInnerProblem(bad) }
    if (parts.length || hasEnded(statusOf(i))) return { name, bytes, state: 'in', share: 1, text: foundText(parts) || w.add.nothingInside }
    return { name, bytes, state: 'waits', share: 0, text: w.add.waits }
  })
}

/** A file on its way to the lake. */
export interface SentFile extends HandedFile {
  phase: UploadPhase
  done: number
  problem: string
}

const SENDING: Record<UploadPhase, FileState['state']> = { waiting: 'waits', sending: 'sending', ready: 'arrived', starting: 'arrived', failed: 'bad' }

export function sentState(f: SentFile): FileState {
  const state = SENDING[f.phase]
  return { name: f.name, bytes: f.bytes, state, share: fileShare(f.phase, f.done, f.bytes), text: f.problem || (state === 'arrived' ? w.add.arrived : state === 'waits' ? w.add.waits : '') }
}

/** Reading a file takes about so many times as long as handing it over. */
const READING = 3

/** How much of everything is done, 0 to 1: of handing files over, and of reading them. */
export function shareOf(sent: SentFile[], all: ImportState[]): number {
  let [done, total] = [0, 0]
  for (const f of sent) {
    if (f.phase === 'failed') continue
    done += fileShare(f.phase, f.done, f.bytes) * f.bytes
    total += (1 + READING) * f.bytes
  }
  for (const i of all) {
    const handed = sum(i.handed.map((f) => f.bytes))
    const bytes = i.progress?.totalBytes || handed
    const read = hasEnded(statusOf(i)) ? bytes : Math.min(bytes, i.progress?.bytes ?? 0)
    done += handed + READING * read
    total += handed + READING * bytes
  }
  return total ? Math.min(1, done / total) : 0
}

const CONTAINER = /^(zip|tar|gzip|tgz|unknown)?$/

/** What is being read, in a few words: its source, its file, or how many files it has. */
export function nameOf(files: HandedFile[], ledgers: Ledger[]): string {
  if (ledgers.some((l) => l.sample)) return w.add.example
  const [first] = files
  if (files.length !== 1 || !first) return w.add.files(files.length)
  const [source, ...others] = new Set(ledgers.flatMap((l) => l.files).filter((f) => !CONTAINER.test(f.format)).map((f) => sourceName(f.format)))
  return source && !others.length ? source : fileName(shownPath(first.name))
}

/** The size that is missing on a full disk, such as "2.1 GB"; undefined when something else is waited for. */
export function missingRoom(waitingFor: string | null | undefined): string | undefined {
  return waitingFor?.includes('disk is full') ? (/[\d.]+ [MGT]B/.exec(waitingFor)?.[0] ?? '') : undefined
}

/** One row of what is here: a source, the years it tells of, and how much it has said. */
interface SourceRow {
  name: string
  years: string
  text: string
}

const yearOf = (iso: string): number => Number(iso.slice(0, 4))

/** What is in the lake by source, the largest first. `counts` are those of the summary. */
export function sourceRows(sources: Source[], counts: Counts): SourceRow[] {
  const byName = new Map<string, { first: number; last: number; fixes: number }>()
  for (const s of sources) {
    const known = byName.get(sourceName(s.feed))
    byName.set(sourceName(s.feed), {
      first: Math.min(known?.first ?? Infinity, yearOf(s.first)), last: Math.max(known?.last ?? 0, yearOf(s.last)), fixes: (known?.fixes ?? 0) + s.fixes,
    })
  }
  const rows = [...byName].sort((a, b) => b[1].fixes - a[1].fixes).map(([name, s]) => ({ name, years: w.add.years(s.first, s.last), text: w.entries.many.point(s.fixes) }))
  const names: Record<string, string | undefined> = w.entries.names
  return [...rows, ...listCounts(counts).flatMap(({ noun, text }) => (names[noun] ? [{ name: names[noun], years: '', text }] : []))]
}
