import { accountStorage, generations, secret } from '../api/http'
import * as api from '../api/lake'
import { codeIn, invitationIn } from '../logic/url'

const TOKEN_KEY = 'lake-new-token'

/** An invitation that is not accepted yet, or the access token that accepting it has issued. */
class Invitation {
  readonly code = invitationIn(location.hash)
  /** It survives a reload until the member has saved it, because the lake cannot show it again. */
  token = $state(sessionStorage.getItem(TOKEN_KEY) ?? undefined)

  constructor() {
    // Pasting a link into a tab that shows the lake changes only the hash.
    addEventListener('hashchange', () => {
      if (invitationIn(location.hash) !== this.code || codeIn(location.hash)) location.reload()
    })
  }

  /** Signs in with an access token or a one-time code. */
  async signIn(tokenOrCode: string): Promise<void> {
    const issued = await api.signIn(tokenOrCode)
    generations.reset()
    if (issued) sessionStorage.setItem(TOKEN_KEY, (this.token = issued))
  }

  /** Forgets the invitation and the token, and opens the lake. */
  async finish(): Promise<void> {
    // Knowing the account now saves the next page load from having to reload.
    if (secret.value) await api.session().then(({ account }) => accountStorage.switchTo(account.id), () => {})
    sessionStorage.removeItem(TOKEN_KEY)
    history.replaceState(null, '', '#/life')
    location.reload()
  }
}

export const invitation = new Invitation()
