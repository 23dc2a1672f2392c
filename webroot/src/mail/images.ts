import { file } from '../api/mail'

/** Fetches images of an email one after another, as `blob:` URLs that last until the signal is aborted. */
export function imageLoader(id: string, signal: AbortSignal): (part: number) => Promise<string> {
  const urls = new Map<number, Promise<string>>()
  let previous: Promise<unknown> = Promise.resolve()

  async function load(part: number): Promise<string> {
    const blob = await file(id, part, signal)
    signal.throwIfAborted()
    const url = URL.createObjectURL(blob)
    signal.addEventListener('abort', () => URL.revokeObjectURL(url))
    return url
  }

  return (part) => {
    const url = urls.get(part) ?? previous.then(() => load(part))
    urls.set(part, url)
    previous = Promise.allSettled([previous, url])
    return url
  }
}
