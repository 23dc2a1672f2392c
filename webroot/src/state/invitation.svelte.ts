import { accountStorage, ApiError, generations, secret } from '../api/http'
import * as api from '../api/lake'
import { REDIRECTED, redirection } from '../logic/shard-link'
import { codeIn, invitationIn } from '../logic/url'
import { w } from '../words'

const TOKEN_KEY = 'lake-new-token'
const ACCEPTED_KEY = 'lake-accepted-invitation'

/** An invitation that is not accepted yet, or the access token that accepting it has issued. */
class Invitation {
  readonly code = invitationIn(location.hash)
  /** It survives a reload until the member has saved it, because the lake cannot show it again. */
  token = $state(sessionStorage.getItem(TOKEN_KEY) ?? undefined)
  /** Whether this tab has used up the invitation, and the member is choosing how to sign in from now on. */
  isAccepted = $state(sessionStorage.getItem(ACCEPTED_KEY) === this.code)
  /** Whether another shard has sent the browser here. */
  readonly isRedirected = location.search === REDIRECTED
  /** Whether it did so for an access token, which has to be entered again. */
  needsToken = $state(this.isRedirected && !location.hash)

  constructor() {
    if (this.isRedirected) history.replaceState(null, '', location.pathname + location.hash)
    // Pasting a link into a tab that shows the lake changes only the hash.
    addEventListener('hashchange', () => {
      if (invitationIn(location.hash) !== this.code || codeIn(location.hash)) location.reload()
    })
  }

  /**
   * Signs in with an access token or a one-time code. If the account is on another shard, the browser goes there instead.
   * @param fragment that of the link which had the code; an access token never goes into a URL
   * @param secondFactor the code that an invitation needs if its account has a second factor
   * @returns false if the browser is leaving
   */
  async signIn(tokenOrCode: string, fragment = '', secondFactor?: string): Promise<boolean> {
    let issued: string | undefined
    try {
      issued = await api.signIn(tokenOrCode, secondFactor)
    } catch (e) {
      if (!(e instanceof ApiError)) throw e
      if (e.code === 'shard-unreachable') throw new ApiError(e.status, w.accounts.shardUnreachable, e.code)
      const target = e.code === 'shard-elsewhere' && redirection(e.url, fragment, location.origin)
      if (!target) throw e
      location.replace(target)
      return false
    }
    this.needsToken = false
    generations.reset()
    if (issued) sessionStorage.setItem(TOKEN_KEY, (this.token = issued))
    return true
  }

  /** Signs in with the invitation, unless the browser has to go to another shard for it. */
  async accept(secondFactor?: string): Promise<void> {
    const code = this.code ?? ''
    this.isAccepted = await this.signIn(code, location.hash, secondFactor)
    if (this.isAccepted) sessionStorage.setItem(ACCEPTED_KEY, code)
  }

  /** Forgets the invitation and the token, and opens the lake. */
  async finish(): Promise<void> {
    // Knowing the account now saves the next page load from having to reload.
    if (secret.value) await api.session().then(({ account }) => accountStorage.switchTo(account.id), () => {})
    sessionStorage.removeItem(TOKEN_KEY)
    sessionStorage.removeItem(ACCEPTED_KEY)
    history.replaceState(null, '', '#/life')
    location.reload()
  }
}

export const invitation = new Invitation()
