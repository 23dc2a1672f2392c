import { ApiError, errorText } from '../api/http'
import { thumbnail, type ThumbnailSize } from '../api/photos'
import { reasonOf } from '../logic/photos'
import { w } from '../words'
import { smallThumbnail } from './thumbnails'

/** Problems that end by themselves, and the milliseconds until the next attempt. */
const RETRY: Record<string, number> = { 'media-pending': 3000, 'media-not-copied': 15_000, offline: 5000 }

/** An image of a file as a `blob:` URL, or the reason why there is none. Create it while a component initialises. */
export class Picture {
  url = $state('')
  reason = $state('')
  code = $state('')

  /** `id` gives undefined while nothing is to be loaded, and null if the photo has no file. */
  constructor(id: () => string | null | undefined, size: ThumbnailSize, read = thumbnail) {
    const wanted = $derived(id())
    $effect(() => this.#load(wanted, size, read))
  }

  #load(id: string | null | undefined, size: ThumbnailSize, read: typeof thumbnail): () => void {
    const stop = new AbortController()
    let url = ''
    let timer: ReturnType<typeof setTimeout> | undefined
    const attempt = async (file: string) => {
      try {
        const blob = await (size === 256 ? smallThumbnail(file, stop.signal, read) : read(file, size, stop.signal))
        if (!stop.signal.aborted) this.#show((url = URL.createObjectURL(blob)), '', '')
      } catch (e) {
        if (stop.signal.aborted) return
        const code = e instanceof ApiError && e.status ? (e.code ?? '') : 'offline'
        this.#show('', code, reasonOf(code, errorText(e)))
        if (RETRY[code]) timer = setTimeout(() => void attempt(file), RETRY[code])
      }
    }
    this.#show('', '', id === null ? reasonOf('media-unknown', w.photos.unavailable) : '')
    if (id) void attempt(id)
    return () => {
      stop.abort()
      clearTimeout(timer)
      URL.revokeObjectURL(url)
    }
  }

  #show(url: string, code: string, reason: string): void {
    this.url = url
    this.code = code
    this.reason = reason
  }
}
