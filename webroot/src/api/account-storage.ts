export const ADMINISTRATOR = 1
const ACCOUNT_KEY = 'lake-account'

type Values = Pick<Storage, 'getItem' | 'setItem'>

/** The part of the browser's storage that belongs to the account that was signed in when the page loaded. */
export class AccountStorage implements Values {
  readonly account: number

  constructor(private readonly storage: Values) {
    this.account = Number(storage.getItem(ACCOUNT_KEY) ?? ADMINISTRATOR)
  }

  getItem(key: string): string | null {
    return this.storage.getItem(this.#qualify(key))
  }

  setItem(key: string, value: string): void {
    this.storage.setItem(this.#qualify(key), value)
  }

  /** Selects the account for the next page load. */
  switchTo(account: number): void {
    this.storage.setItem(ACCOUNT_KEY, String(account))
  }

  #qualify(key: string): string {
    return this.account === ADMINISTRATOR ? key : `${key}-${this.account}`
  }
}
