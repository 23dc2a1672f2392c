const PREFIX = 'lake-draft:'

type Entries = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>

const listKeys = (storage: Entries, prefix: string): string[] =>
  Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '').filter((key) => key.startsWith(prefix))

/**
 * Keeps the drafts of one account, each under the name of its form. The tab's copy keeps tabs from replacing each other's
 * drafts, and the browser's copy outlasts the tab.
 */
export class DraftStorage {
  constructor(
    private readonly tab: Entries,
    private readonly browser: Entries,
    private readonly account: number,
  ) {}

  /** Returns this tab's draft of a form, or else that of another tab. */
  read(form: string): unknown {
    const [other = ''] = listKeys(this.browser, this.#qualify(form))
    try {
      return JSON.parse(this.tab.getItem(this.#qualify(form)) ?? this.browser.getItem(other) ?? 'null') ?? undefined
    } catch {
      return undefined
    }
  }

  /** Returns false if the storage is full. */
  write(form: string, draft: { id: string }): boolean {
    try {
      this.tab.setItem(this.#qualify(form), JSON.stringify(draft))
      this.browser.setItem(this.#qualify(form) + draft.id, JSON.stringify(draft))
      return true
    } catch {
      return false
    }
  }

  remove(form: string, id: string): void {
    this.tab.removeItem(this.#qualify(form))
    this.browser.removeItem(this.#qualify(form) + id)
  }

  /** Removes the drafts of all accounts, or of all but one. */
  clear(keptAccount?: number): void {
    for (const storage of [this.tab, this.browser]) {
      for (const key of listKeys(storage, PREFIX)) if (!key.startsWith(`${PREFIX}${keptAccount}:`)) storage.removeItem(key)
    }
  }

  #qualify(form: string): string {
    return `${PREFIX}${this.account}:${JSON.stringify(form)}`
  }
}
