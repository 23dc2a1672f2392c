const open = new Set<Promise<unknown>>()

/** Counts a request, or the reading of its body, as open until it has ended. */
export async function trackRead<T>(read: Promise<T>): Promise<T> {
  open.add(read)
  try {
    return await read
  } finally {
    open.delete(read)
  }
}

/** Resolves after a frame at whose end no read is open. Drawing a response often starts the next request. */
export async function awaitQuietFrame(): Promise<void> {
  do {
    await Promise.allSettled(open)
    await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))
  } while (open.size)
}
