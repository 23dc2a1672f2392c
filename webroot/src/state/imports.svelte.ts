import * as api from '../api/lake'
import type { Archive, Frame, ImportId, ImportList, Ledger, Progress } from '../api/types'
import type { HandedFile } from '../logic/handover'
import { canUndo, hasEnded } from '../logic/ledger'

/** One import: its ledger, and its latest progress while it runs. */
interface ImportEntry {
  id: ImportId
  ledger?: Ledger
  progress?: Progress
  /** The files, if they were handed in on this page. */
  handed: HandedFile[]
  /** The last request for the list that was sent before this entry changed. Its response may be older than the entry. */
  afterRequest?: number
}

/** An import that has ended never runs again, so a message that says otherwise was overtaken on its way. */
const isOver = (entry: ImportEntry | undefined): boolean => !!entry?.ledger && hasEnded(entry.ledger.status)

/** Whether an import has added records, and the list has not been loaded since its end. */
const hasJustStored = ({ ledger, afterRequest }: ImportEntry): boolean => afterRequest !== undefined && !!ledger && ledger.stored + ledger.superseded > 0

/** `from` ≤ day < `to`. */
interface Days {
  from: string
  to: string
}

const joinDays = (a: Days, b: Days = a): Days => ({ from: a.from < b.from ? a.from : b.from, to: a.to > b.to ? a.to : b.to })

const isUnfinished = (entry: ImportEntry): boolean => !hasEnded(entry.progress?.status ?? entry.ledger?.status ?? 'queued')
const isAutomatic = (entry: ImportEntry): boolean => !!(entry.progress ?? entry.ledger)?.automatic

/** All imports, newest first. Those of connections are left out, so that a sync does not disturb the page. */
class Imports {
  list = $state.raw<ImportEntry[]>([])
  loaded = $state(false)
  #rereadsEnded = $state(0)
  /** Those of them that are parts of one archive. */
  archives = $state.raw<Archive[]>([])
  /** The uploaded files that the lake keeps. */
  originals = $state.raw<ImportList['originals']>({ files: 0, bytes: 0, keep: true })

  /** The unfinished ones that the user has started. */
  running = $derived(this.list.filter((entry) => isUnfinished(entry) && !isAutomatic(entry)))
  /** The unfinished re-read that the lake has started by itself. */
  automatic = $derived(this.list.find((entry) => isUnfinished(entry) && isAutomatic(entry)))
  /** Changes whenever a re-read may have ended or been undone. */
  endings = $derived(`${this.#rereadsEnded} ${this.list.filter((entry) => isOver(entry) && entry.ledger?.status !== 'undone').length}`)
  /** Those of them that are not paused. */
  active = $derived(this.running.filter((entry) => (entry.progress?.status ?? entry.ledger?.status) !== 'paused'))
  finished = $derived(this.list.filter((entry) => isOver(entry) && !isUnfinished(entry)))
  /** Imports of the sample life that can still be undone. */
  samples = $derived(this.list.filter((entry) => entry.ledger?.sample && canUndo(entry.ledger)))
  /** The imports that run or ran together since this page was opened. */
  recent = $derived(this.list.filter((entry) => this.#recent.includes(entry.id)).reverse())
  /** The days on which they have changed something. */
  changed = $state.raw<Days | undefined>()
  /** When a connection was last importing, in milliseconds. */
  syncedAt = 0
  /** Set while an import was requested but is not known yet, with the days that have changed meanwhile. */
  #requested: { days?: Days } | undefined
  #recent = $state.raw<ImportId[]>([])
  #sentRequest = 0
  #shownRequest = 0

  async load(): Promise<void> {
    const request = ++this.#sentRequest
    const { imports: ledgers, archives, originals } = await api.imports()
    if (request < this.#shownRequest) return
    this.#shownRequest = request
    this.originals = originals
    this.archives = archives
    const known = new Map(this.list.map((entry) => [entry.id, entry]))
    const listed = ledgers.map((ledger): ImportEntry => {
      const entry = known.get(ledger.id)
      known.delete(ledger.id)
      if (!entry || hasEnded(ledger.status)) return { id: ledger.id, ledger, handed: entry?.handed ?? [] }
      return isOver(entry) ? entry : { ...entry, ledger }
    })
    const unlisted = [...known.values()].filter(({ progress, afterRequest = 0 }) => afterRequest >= request || (progress && !hasEnded(progress.status)))
    this.list = [...unlisted, ...listed]
    this.loaded = true
  }

  /** Requests an import and follows it. Its first messages can overtake the response. */
  async start(request: () => Promise<ImportId>, handed: HandedFile[] = []): Promise<void> {
    this.#requested ??= {}
    try {
      this.follow(await request(), handed)
    } finally {
      this.#requested = undefined
    }
  }

  /** Reads the files of an import again. Its new reading takes the place of the earlier one when it is complete. */
  async readAgain(id: ImportId, acceptFewer = false, kinds: string[] = [], options: Record<string, string> = {}): Promise<void> {
    await this.start(() => api.readAgain(id, acceptFewer, kinds, options))
    await this.load()
  }

  /** Lets imports rest, or go on; by default, all that the user has started. */
  async pause(on: boolean, entries = on ? this.active : this.running): Promise<void> {
    for (const entry of entries) {
      await (on ? api.pauseImport(entry.id) : api.resumeImport(entry.id))
      if (entry.progress) this.#put({ ...entry, progress: { ...entry.progress, status: on ? 'paused' : 'queued' } })
    }
    await this.load()
  }

  /** Tells an import from its beginning to its end, together with those that run now. @param handed the files that were uploaded for it */
  follow(id: ImportId, handed: HandedFile[] = []): void {
    if (!this.#recent.includes(id)) {
      const goesOn = this.recent.some((entry) => this.running.includes(entry))
      if (!goesOn) this.changed = this.#requested?.days
      this.#requested = undefined
      this.#recent = goesOn ? [...this.#recent, id] : [id]
    }
    const known = this.#find(id)
    if (handed.length || !known) this.#put({ ...known, id, handed })
  }

  /** Forgets what was told, when somebody has seen its end. */
  seen(): void {
    if (!this.running.length) this.#recent = []
  }

  receive(f: Exclude<Frame, { type: 'pong' }>): void {
    if (f.type === 'changed') this.#change(f)
    else if (f.type === 'hello') for (const p of f.imports) this.#progress(p)
    else if (f.type === 'progress') this.#progress(f)
    else this.#end(f.ledger)
  }

  #end(ledger: Ledger): void {
    if (ledger.replaces) this.#rereadsEnded++
    if (ledger.connection) this.syncedAt = Date.now()
    else this.#put({ id: ledger.id, ledger, handed: this.#find(ledger.id)?.handed ?? [] })
    // The import that it has replaced has changed too.
    if (ledger.automatic && !ledger.connection) void this.load().catch(() => {})
  }

  /** After the last record is stored, only what is worked out from it changes. */
  #change({ from, to }: Extract<Frame, { type: 'changed' }>): void {
    if (!from || !to) return
    if (this.#requested) this.#requested.days = joinDays({ from, to }, this.#requested.days)
    const isStored = this.running.every(({ progress: p }) => p && p.records > 0 && p.read >= p.records && p.bytes >= p.totalBytes)
    // The last progress and the end of a small import can overtake its only change.
    const isLate = !this.changed && this.recent.some((entry) => !isOver(entry) || hasJustStored(entry))
    if (!isStored || isLate) this.changed = joinDays({ from, to }, this.changed)
  }

  #progress(p: Progress): void {
    if (p.connection) this.syncedAt = Date.now()
    if (p.connection || isOver(this.#find(p.id))) return
    // Somebody else has started it, so its ledger is not here yet.
    if (!this.#find(p.id)) void this.load().catch(() => {})
    if (!p.automatic) this.follow(p.id)
    this.#put({ handed: [], ...this.#find(p.id), id: p.id, progress: p })
  }

  #find(id: ImportId): ImportEntry | undefined {
    return this.list.find((entry) => entry.id === id)
  }

  #put(changed: ImportEntry): void {
    const entry = { ...changed, afterRequest: this.#sentRequest }
    this.list = this.#find(entry.id) ? this.list.map((o) => (o.id === entry.id ? entry : o)) : [entry, ...this.list]
  }
}

export const imports = new Imports()
