const STORAGE_KEY = 'lake-session'

type SecretStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>

/**
 * The secret of this browser's session. It is in the local storage, so that all tabs have it and it survives a restart of the
 * browser. Unlike a cookie, it is never sent to programs on other ports of the same machine.
 */
export class SessionSecret {
  constructor(private readonly storage: SecretStorage) {}

  get value(): string | undefined {
    return this.storage.getItem(STORAGE_KEY) ?? undefined
  }

  keep(secret: string): void {
    this.storage.setItem(STORAGE_KEY, secret)
  }

  forget(): void {
    this.storage.removeItem(STORAGE_KEY)
  }

  /** Whether another tab has signed in or out. */
  isChangedBy(event: Pick<StorageEvent, 'key'>): boolean {
    return event.key === STORAGE_KEY
  }

  /** The header to send with every request. */
  get headers(): Record<string, string> {
    return this.value ? { Authorization: `Bearer ${this.value}` } : {}
  }

  /** The subprotocols of the WebSocket. A browser can set no header there. */
  get protocols(): string[] {
    return this.value ? ['lake', `lake.secret.${this.value}`] : ['lake']
  }
}
