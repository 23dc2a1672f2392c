import { thumbnail } from '../api/photos'

/** Browsers open six connections to a server. Two stay free for other requests. */
const AT_ONCE = 4
const KEPT = 1500

const kept = new Map<string, Blob>()
const waiting = new Set<() => void>()
let running = 0

function turn(signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const start = () => {
      waiting.delete(start)
      running++
      resolve()
    }
    if (running < AT_ONCE) return start()
    waiting.add(start)
    signal.addEventListener('abort', () => waiting.delete(start) && reject(signal.reason as Error))
  })
}

/** A small thumbnail: from memory, or from the server when it is its turn. */
export async function smallThumbnail(id: string, signal: AbortSignal, read = thumbnail): Promise<Blob> {
  let blob = kept.get(id)
  if (!blob) {
    await turn(signal)
    try {
      blob = await read(id, 256, signal)
    } finally {
      running--
      waiting.values().next().value?.()
    }
  }
  kept.delete(id)
  kept.set(id, blob)
  if (kept.size > KEPT) kept.delete(kept.keys().next().value ?? '')
  return blob
}
