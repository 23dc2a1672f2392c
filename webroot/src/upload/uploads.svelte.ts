import { accountStorage, ApiError, errorText } from '../api/http'
import * as api from '../api/lake'
import { backoff } from '../api/live'
import { addMap } from '../api/maps'
import { BegunUploads } from '../logic/begun'
import { isRetryable, nextPiece, PIECE_BYTES, pieceAfter, type UploadPhase } from '../logic/upload'
import { imports } from '../state/imports.svelte'
import { kinds } from '../state/kinds.svelte'
import { lake } from '../state/lake.svelte'
import { streets } from '../state/streets.svelte'
import { toasts } from '../state/toasts.svelte'
import { w } from '../words'
import type { NamedFile } from './dropped'

/** Most files of one import. */
const IMPORT_FILES = 10_000
const STREET_MAP = /\.pmtiles$/i
/** How often to repeat a request that gets in the way of another one. */
const CONFLICTS = 10

/** One file that is being uploaded. `group` is the same for all files that were handed in together. */
class Upload {
  phase = $state<UploadPhase>('waiting')
  done = $state(0)
  /** Why it failed or has to wait, and what happens next. */
  problem = $state('')
  id = ''
  readonly abort = new AbortController()

  constructor(
    readonly file: File,
    readonly name: string,
    readonly group: number,
  ) {}

  get mark() {
    return { name: this.name, size: this.file.size, changed: this.file.lastModified }
  }
}

const sleep = (ms: number) => new Promise((r) => setTimeout(r, ms))

/** Asks until there is an answer: for as long as the lake is away or busy, or somebody has to sign in again. */
async function persist<T>(uploads: Upload[], ask: () => Promise<T>): Promise<T> {
  for (let failures = 0; ; failures++) {
    try {
      const answer = await ask()
      for (const u of uploads) u.problem = ''
      return answer
    } catch (e) {
      if (!(e instanceof ApiError) || !isRetryable(e.status) || (e.status === 409 && failures >= CONFLICTS)) throw e
      if (e.status === 401) lake.report(e)
      else if (e.status !== 409) for (const u of uploads) u.problem = w.add.away
    }
    await sleep(backoff(failures))
    while (lake.status !== 'ready') await sleep(500)
    for (const u of uploads) u.abort.signal.throwIfAborted()
  }
}

/**
 * All uploads. They run one after the other. Files that were handed in together become one import as soon as each of them
 * has arrived or failed, so one file never holds up the others.
 */
class Uploads {
  list = $state<Upload[]>([])
  /** Uploads of an earlier visit that are not complete. */
  interrupted = $state.raw(new BegunUploads(accountStorage).list)
  /** Whether the lake keeps the files. Undefined: as its settings say. */
  keep = $state<boolean | undefined>()
  /** How fast files arrive, in bytes per second; 0 while unknown. */
  speed = $state(0)
  readonly #begun = new BegunUploads(accountStorage)
  #groups = 0
  #running = false

  add(files: NamedFile[]): void {
    const group = ++this.#groups
    this.list.push(...files.map((f) => new Upload(f.file, f.name, group)))
    void this.#run()
  }

  retry(u: Upload): void {
    u.phase = 'waiting'
    u.problem = ''
    void this.#run()
  }

  /** Leaves out all files that have not become an import. */
  stop(): void {
    for (const u of this.list) u.abort.abort()
    const ids = this.list.map((u) => u.id)
    this.list = []
    for (const id of ids) this.#delete(id)
  }

  remove(u: Upload): void {
    u.abort.abort()
    this.list = this.list.filter((o) => o !== u)
    this.#delete(u.id)
    void this.#startImport(u.group)
  }

  /** Deletes what has arrived of an upload of an earlier visit. */
  drop(id: string): void {
    this.interrupted = this.interrupted.filter((b) => b.id !== id)
    this.#delete(id)
  }

  /** If the lake does not answer, it deletes the rest by itself after some days. */
  #delete(id: string): void {
    if (!id) return
    this.#begun.forget([id])
    void persist([], () => api.deleteUpload(id)).catch(() => {})
  }

  async #run(): Promise<void> {
    if (this.#running) return
    this.#running = true
    for (let u = this.#next(); u; u = this.#next()) {
      await this.#upload(u)
      if (u.phase === 'ready' && STREET_MAP.test(u.name)) await this.#addStreets(u)
      await this.#startImport(u.group)
    }
    this.#running = false
  }

  #next(): Upload | undefined {
    return this.list.find((u) => u.phase === 'waiting')
  }

  async #upload(u: Upload): Promise<void> {
    u.phase = 'sending'
    try {
      if (STREET_MAP.test(u.name) && lake.session && !lake.isOwner) throw new Error(w.accounts.streetMaps)
      await this.#send(u)
      u.phase = 'ready'
    } catch (e) {
      if (u.abort.signal.aborted) return
      u.phase = 'failed'
      u.problem = e instanceof ApiError && e.code === 'upload-quota' ? w.accounts.quota : errorText(e)
    }
  }

  /** Sends a file, beginning after the bytes that the lake already has. */
  async #send(u: Upload): Promise<void> {
    let offset = await this.#begin(u)
    let size = PIECE_BYTES
    for (let p = nextPiece(u.file.size, offset, size); p; p = nextPiece(u.file.size, offset, size)) {
      const { start, end } = p
      const begun = performance.now()
      let isFirstTry = true
      offset = await persist([u], async () => {
        const here = isFirstTry ? start : await api.uploadOffset(u.id)
        isFirstTry = false
        if (here === undefined) throw new Error(w.add.forgotten)
        if (here !== start) return here
        await u.file.slice(start, start + 1).arrayBuffer().catch(() => Promise.reject(new Error(w.add.moved)))
        return api.uploadPiece(u.id, here, u.file.slice(start, end), u.abort.signal)
      })
      const millis = performance.now() - begun
      size = pieceAfter(end - start, millis)
      this.speed = ((end - start) * 1000) / Math.max(1, millis)
      u.done = offset
      if (offset < u.file.size) this.#begun.note({ ...u.mark, id: u.id, done: offset })
    }
  }

  /** Begins an upload, or finds the one that was interrupted. Returns how many bytes have arrived. */
  async #begin(u: Upload): Promise<number> {
    const id = u.id || this.#begun.find(u.mark, (known) => this.list.some((o) => o.id === known))?.id
    const offset = id ? await persist([u], () => api.uploadOffset(id)) : undefined
    u.id = id && offset !== undefined ? id : await persist([u], () => api.beginUpload(u.name, u.file.size))
    u.done = offset ?? 0
    this.interrupted = this.interrupted.filter((b) => b.id !== id)
    return u.done
  }

  /** A street map is no record of a life: the lake keeps it as it is and draws it under every map. */
  async #addStreets(u: Upload): Promise<void> {
    try {
      const map = await persist([u], () => addMap(u.id))
      this.#begun.forget([u.id])
      this.list = this.list.filter((o) => o !== u)
      await streets.reload()
      toasts.info(w.settings.streets.added(map.name))
    } catch (e) {
      u.phase = 'failed'
      u.problem = errorText(e)
    }
  }

  /** Imports what has arrived while the person was choosing what to leave out. */
  startImports(): void {
    for (const group of new Set(this.list.map((u) => u.group))) void this.#startImport(group)
  }

  /** Imports the files of a group that have arrived, unless others of it are still on their way. */
  async #startImport(group: number): Promise<void> {
    if (kinds.choosing) return
    const files = this.list.filter((u) => u.group === group)
    const ready = files.filter((u) => u.phase === 'ready').slice(0, IMPORT_FILES)
    if (!ready.length || files.some((u) => u.phase === 'waiting' || u.phase === 'sending')) return
    for (const u of ready) u.phase = 'starting'
    const ids = ready.map((u) => u.id)
    try {
      const handed = ready.map((u) => ({ name: u.name, bytes: u.file.size }))
      await persist(ready, () => imports.start(() => api.importUploads(ids, this.keep, kinds.without), handed))
      this.#begun.forget(ids)
      this.list = this.list.filter((u) => !ready.includes(u))
      await imports.load()
    } catch (e) {
      const isForgotten = e instanceof ApiError && e.status === 404
      for (const u of ready) {
        u.phase = isForgotten ? 'waiting' : 'failed'
        u.problem = isForgotten ? '' : errorText(e)
      }
      void this.#run()
      return
    }
    await this.#startImport(group)
  }
}

export const uploads = new Uploads()
