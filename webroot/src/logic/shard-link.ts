/** The query that tells a page that another shard has sent the browser there. */
export const REDIRECTED = '?redirected'

/** The origin of a shard's address, or undefined unless that is an HTTP or HTTPS URL. */
export function shardOrigin(address: string | undefined): string | undefined {
  try {
    const url = new URL(address ?? '')
    return ['http:', 'https:'].includes(url.protocol) ? url.origin : undefined
  } catch {
    return undefined
  }
}

/** Where to send a browser that belongs to another shard. Undefined if the address is invalid, or would lead back here forever. */
export function redirection(address: string | undefined, fragment: string, ownOrigin: string): string | undefined {
  const origin = shardOrigin(address)
  return origin && origin !== ownOrigin ? `${origin}/${REDIRECTED}${fragment}` : undefined
}
