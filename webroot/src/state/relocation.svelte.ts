import { onForwarded } from '../api/http'
import { createHandover } from '../api/lake'
import { handoverFragment, shardOrigin } from '../logic/shard-link'
import { w } from '../words'
import { toasts } from './toasts.svelte'

const HOME_KEY = 'lake-moved-to'
const ARRIVED_KEY = 'lake-arrived'

/** Notices that the account has moved to another shard, and takes the browser there. */
class Relocation {
  /** The origin of that shard, if this page's requests are forwarded to it. */
  home = $state<string | undefined>()

  constructor() {
    onForwarded((address) => {
      const origin = shardOrigin(address)
      if (origin && origin !== location.origin) localStorage.setItem(HOME_KEY, (this.home = origin))
    })
  }

  /** Where the last account of this browser has gone. Its session went with it, so other tabs and old bookmarks need this. */
  get formerAccountHome(): string | undefined {
    return shardOrigin(localStorage.getItem(HOME_KEY) ?? undefined)
  }

  /** Opens the same page at the new address, with the same session. */
  async follow(): Promise<void> {
    const code = await createHandover()
    location.replace(`${this.home}/${handoverFragment(code, location.hash)}`)
  }

  /** Remembers that the browser has just come from the old address. The page may reload before it can say so. */
  noteArrival(): void {
    sessionStorage.setItem(ARRIVED_KEY, 'true')
  }

  /** Called once the page has a session at its account's own address. */
  settle(): void {
    localStorage.removeItem(HOME_KEY)
    if (sessionStorage.getItem(ARRIVED_KEY)) toasts.info(w.shards.account.arrived(location.host))
    sessionStorage.removeItem(ARRIVED_KEY)
  }
}

export const relocation = new Relocation()
