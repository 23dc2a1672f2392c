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

/** The fragment that signs a browser in at its account's new address, and opens the page that has this hash. */
export const handoverFragment = (code: string, hash: string): string => `#code=${code}&moved=${hash.slice(1)}`

/** The hash of the page in such a fragment. Undefined for any other fragment. */
export function pageAfterHandover(fragment: string): string | undefined {
  const page = /^#code=[\w-]+&moved=(.*)$/.exec(fragment)?.[1]
  return page === undefined ? undefined : page.startsWith('/') ? `#${page}` : '#/life'
}
