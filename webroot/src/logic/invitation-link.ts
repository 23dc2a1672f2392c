import type { InvitedAccount } from '../api/accounts'

const LOOPBACK = ['localhost', '127.0.0.1', '[::1]']

/**
 * The link to send. Behind a proxy or in a container, the administrator's own address is better than the server's guess.
 * @param isElsewhere whether the account is on another shard than the page
 */
export function invitationLink(invitation: InvitedAccount['invitation'], page: Pick<Location, 'origin' | 'hostname'>, isElsewhere = false): { url: string; isLocal: boolean } {
  if (isElsewhere) return { url: invitation.url, isLocal: invitation.reach === 'machine' }
  const isLocal = LOOPBACK.includes(page.hostname)
  if (invitation.reach === 'configured' || (invitation.reach === 'network' && isLocal)) return { url: invitation.url, isLocal: false }
  return { url: `${page.origin}/#invitation=${invitation.code}`, isLocal }
}
