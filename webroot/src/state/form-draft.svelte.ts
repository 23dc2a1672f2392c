import { untrack } from 'svelte'
import { SvelteMap } from 'svelte/reactivity'
import { ApiError, draftStorage, EditConflict, errorText } from '../api/http'
import { createRandomId } from '../logic/random-id'
import { w } from '../words'
import { lake } from './lake.svelte'

export type Values = Record<string, unknown>

interface Options<T> {
  /** Fields that the user does not edit, but whose change elsewhere is a conflict. */
  context?: (keyof T & string)[]
  /** Whether the fields belong together, as an address and its key do. Two versions are then never merged. */
  isWhole?: boolean
  /** Whether a field must stay out of the browser's storage. */
  isSecret?: (field: string, value: unknown) => boolean
  /** Turns the stored values of a conflict into fields of the form, if their names differ. */
  read?: (current: Values) => Partial<T>
}

/** What is stored of a form. `seen` is the saved value that a field showed when it was first changed. */
interface Entry {
  id: string
  edits: Record<string, { value: unknown; seen: unknown }>
  /** The latest saves that may have succeeded without a response. */
  unconfirmed: { key: string; values: Values }[]
}

const MAX_UNCONFIRMED = 5

/** Whether an address may contain a password or a key. */
export const hasCredentials = (address: unknown): boolean => /[@?]/.test(String(address))

/** What this tab has last saved in each form. The page may show it only a moment later. */
const ownSaves = new SvelteMap<string, Values>()

const normalise = (value: unknown): string => JSON.stringify(typeof value === 'string' ? value.trim() : (value ?? ''))
const isSame = (a: unknown, b: unknown): boolean => normalise(a) === normalise(b)

/**
 * The input of a form, from the first change until it is saved or discarded, and the outcome of saving it. A field that the
 * user has not changed follows its saved value. `SaveStatus` shows errors and conflicts.
 */
export class FormDraft<T extends Values> {
  /** The fields, to read and to bind. */
  readonly values: T
  /** The fields as they were before the user changed them. A request sends them as `seen`. */
  readonly seen: Readonly<T>
  isRestored = $state(false)
  isSaving = $state(false)
  error = $state('')
  /** The values that were saved elsewhere, until the user has decided. */
  conflict = $state.raw<Partial<T>>()
  #entry = $state.raw<Entry>()
  #isOpened = $state(false)
  readonly #name: string
  readonly #saved: () => T
  readonly #options: Options<T>

  /** @param name identifies the form and its target, also after a reload */
  constructor(name: string, saved: () => T, options: Options<T> = {}) {
    this.#name = name
    this.#saved = saved
    this.#options = options
    const stored = draftStorage.read(name) as Entry | undefined
    this.#entry = stored?.edits && stored
    this.isRestored = !!stored
    this.values = this.#expose('value')
    this.seen = this.#expose('seen')
  }

  /** The fields with unsaved input, including those of a restored draft that the form no longer has. */
  get changedFields(): string[] {
    return Object.keys(this.#entry?.edits ?? {}).filter((field) => this.hasChanged(field))
  }

  /** Whether there is unsaved input. */
  get isChanged(): boolean {
    return this.changedFields.length > 0
  }

  /** Whether a form within a page is shown. One with unsaved input always is. */
  get isOpen(): boolean {
    return this.#isOpened || this.isChanged
  }

  hasChanged(field: keyof T & string): boolean {
    return !isSame(this.values[field], this.seen[field])
  }

  open(): void {
    this.#isOpened = true
  }

  /** Forgets the input, and closes the form. */
  discard(): void {
    this.#store(undefined)
    this.#isOpened = this.isRestored = false
    this.error = ''
    this.conflict = undefined
  }

  /** Closes the form, unless that would lose input. Returns whether it did. */
  leave(): boolean {
    if (this.isChanged) return false
    this.discard()
    return true
  }

  /** Accepts the conflicting version as seen, so that the next save replaces it. */
  keepMine(): void {
    this.#rebase(this.conflict ?? {}, (field) => this.#isMine(field))
  }

  /** Replaces the input by the conflicting version. */
  takeTheirs(): void {
    const theirs = this.conflict ?? {}
    this.#rebase({ ...(this.#options.context?.some((field) => field in theirs) && this.seen), ...theirs }, () => false)
    void lake.refresh()
  }

  /**
   * Saves the input, and returns whether the form is done with. A failure stays in `error` or `conflict`.
   *
   * @param send gets a key that stays the same when a save is repeated
   * @param explain words a refusal for this form
   */
  async save(send: (key: string) => Promise<unknown>, explain?: (refusal: ApiError) => string | undefined): Promise<boolean> {
    if (this.isSaving) return false
    this.isSaving = this.#isOpened = true
    this.error = ''
    this.conflict = undefined
    try {
      return await this.#send(send)
    } catch (e) {
      if (e instanceof ApiError && e.status === 401) lake.report(e)
      else if (!this.conflict) this.error = e instanceof ApiError && e.status ? (explain?.(e) ?? e.message) : w.drafts.notSaved(errorText(e))
      return false
    } finally {
      this.isSaving = false
    }
  }

  async #send(send: (key: string) => Promise<unknown>): Promise<boolean> {
    const entry = this.#entry ?? this.#begin()
    const values = Object.fromEntries(Object.entries(entry.edits).map(([field, { value }]) => [field, value]))
    const attempt = { key: createRandomId(), values: this.#omitSecrets(values) }
    const last = entry.unconfirmed.at(-1)
    if (last && isSame(last.values, attempt.values)) attempt.key = last.key
    // The page may be closed before the response comes.
    this.#store({ ...entry, unconfirmed: [...entry.unconfirmed.filter(({ key }) => key !== attempt.key), attempt].slice(-MAX_UNCONFIRMED) })
    try {
      await send(attempt.key)
    } catch (e) {
      const isRefused = e instanceof ApiError && e.status >= 400 && e.status < 500
      if (isRefused && this.#entry) this.#store({ ...this.#entry, unconfirmed: entry.unconfirmed })
      if (e instanceof EditConflict && this.#resolve(e.current)) return this.#send(send)
      throw e
    }
    ownSaves.set(this.#name, attempt.values)
    const typedSince = Object.entries(this.#entry?.edits ?? {}).filter(([field, { value, seen }]) => !isSame(value, field in values ? values[field] : seen))
    if (typedSince.length) this.#rebase(values, (field) => typedSince.some(([typed]) => typed === field))
    else this.discard()
    return !typedSince.length
  }

  /** Settles a conflict in which neither side would lose anything, or else leaves it to the user. Returns whether it is settled. */
  #resolve(current: Values): boolean {
    const theirs: Values = this.#options.read?.(current) ?? Object.fromEntries(Object.entries(current).filter(([field]) => field in this.#saved()))
    const own = [ownSaves.get(this.#name) ?? {}, ...(this.#entry?.unconfirmed.map(({ values }) => values) ?? [])]
    const differing = Object.keys(theirs).filter((field) => !isSame(theirs[field], this.seen[field]))
    const isHarmless = (field: string) =>
      !this.#options.context?.includes(field) && (!this.#isMine(field) || [this.values, ...own].some((values) => field in values && isSame(values[field], theirs[field])))
    this.conflict = theirs as Partial<T>
    if (!differing.length || !differing.every(isHarmless)) return false
    this.keepMine()
    return true
  }

  #isMine(field: string): boolean {
    return this.#options.isWhole === true || this.hasChanged(field)
  }

  #rebase(saved: Values, keepsInput: (field: string) => boolean): void {
    const entry = this.#entry ?? this.#begin()
    const edits = Object.fromEntries(Object.entries(saved).map(([field, seen]) => [field, { seen, value: keepsInput(field) ? this.values[field] : seen }]))
    this.#store({ ...entry, edits: { ...entry.edits, ...edits } })
    this.conflict = undefined
  }

  #begin(): Entry {
    const saved = this.#saved()
    const fixed = this.#options.isWhole ? Object.keys(saved) : (this.#options.context ?? [])
    const edits = Object.fromEntries(fixed.map((field) => [field, { value: saved[field], seen: saved[field] }]))
    return { id: createRandomId(), edits, unconfirmed: [] }
  }

  #edit(field: string, value: unknown): void {
    if (JSON.stringify(value) === JSON.stringify(this.values[field])) return
    const entry = this.#entry ?? this.#begin()
    this.#isOpened = true
    this.#store({ ...entry, edits: { ...entry.edits, [field]: { value, seen: this.seen[field] } } })
  }

  #store(entry: Entry | undefined): void {
    const id = entry?.id ?? this.#entry?.id
    this.#entry = entry
    const edits = this.#omitSecrets(entry?.edits ?? {})
    if (entry && lake.status !== 'signed-out' && Object.keys(edits).some((field) => this.hasChanged(field))) {
      const stored = { ...entry, edits }
      if (!draftStorage.write(this.#name, stored)) this.error = w.drafts.storageFull
    } else if (id) draftStorage.remove(this.#name, id)
  }

  #omitSecrets<V>(fields: Record<string, V>): Record<string, V> {
    return Object.fromEntries(Object.entries(fields).filter(([field]) => !this.#options.isSecret?.(field, this.values[field])))
  }

  #expose(side: 'value' | 'seen'): T {
    const read = (field: string): unknown => {
      const edit = this.#entry?.edits[field]
      return edit ? edit[side] : this.#saved()[field]
    }
    return new Proxy({} as T, {
      get: (_, field) => (typeof field === 'string' ? read(field) : undefined),
      set: (_, field: string, value) => (untrack(() => this.#edit(field, value)), true),
      has: (_, field) => field in this.#saved(),
      ownKeys: () => Object.keys(this.#saved()),
      getOwnPropertyDescriptor: (_, field: string) => ({ value: read(field), enumerable: true, configurable: true, writable: true }),
    })
  }
}
