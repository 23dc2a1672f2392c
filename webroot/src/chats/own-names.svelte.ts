import type { Message } from '../api/chats'
import { accountStorage } from '../api/http'
import * as api from '../api/lake'
import { aliases, type LinkedPerson } from '../api/people'
import { linkEdit, ME, personId } from '../logic/people'
import { Loaded } from '../mail/loaded.svelte'
import { lake } from '../state/lake.svelte'

/** Earlier versions kept the names in the browser, without their service. */
const BROWSER_NAMES = 'lake-chat-names'
/** The aliases that have been copied from there to the account. */
const MIGRATED = 'lake-chat-names-migrated'

const stored = (key: string): string[] => accountStorage.getItem(key)?.split('\n') ?? []
const isOnlyInBrowser = (service: string, sender: string): boolean => stored(BROWSER_NAMES).includes(sender) && !stored(MIGRATED).includes(personId(service, sender))

/** The user's own names in exports that do not say who made them, such as WhatsApp groups. Create it while a component initialises. */
export class OwnNames extends Loaded<LinkedPerson> {
  #isMigrating = false

  constructor() {
    super({ key: () => ME, load: (signal) => aliases(ME, signal) })
  }

  /** Whether the user wrote a message, according to its export or else to these names. */
  wrote({ direction, sender }: Message, service: string): boolean {
    if (direction || !sender) return direction === 'out'
    const alias = personId(service, sender)
    return this.value?.aliases.some(({ id }) => id === alias) || isOnlyInBrowser(service, sender)
  }

  /** Turns a name that this browser has stored into an edit, once a message shows which service it belongs to. */
  async migrate(messages: Message[], service: string): Promise<void> {
    const name = messages.find(({ direction, sender }) => !direction && sender && isOnlyInBrowser(service, sender))?.sender
    if (!name || this.#isMigrating) return
    this.#isMigrating = true
    const alias = personId(service, name)
    await api.correct([linkEdit(ME, alias, true)])
    accountStorage.setItem(MIGRATED, [...stored(MIGRATED), alias].join('\n'))
    this.#isMigrating = false
    await lake.refresh()
  }
}
