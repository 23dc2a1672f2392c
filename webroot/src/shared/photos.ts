import { clock, dayOf, longDay } from '../words/format'
import { dayAt } from '../logic/live'
import { w } from '../words'
import type { PhotoLoader, PhotoSize, Picture } from './view'

const AT_ONCE = 3

/** The local day and time of a photo. In an album it has only a day, or the empty text. */
export function takenText(photo: Picture): string {
  if ('day' in photo) return photo.day ? longDay(dayOf(photo.day)) : ''
  return `${longDay(dayAt({ time: photo.time, timeZone: photo.zone }))}, ${clock(photo.time, photo.zone)}`
}

/** What stands for a photo in a screen reader. */
export function photoLabel(photo: Picture): string {
  const taken = takenText(photo)
  return taken ? w.shared.photo(taken) : w.shared.undatedPhoto
}

/** Loads the photos of one view. Thumbnails are loaded a few at a time and kept; large sizes never wait for them. */
export class PhotoSource {
  readonly #thumbnails = new Map<string, Promise<Blob>>()
  readonly #waiting: (() => void)[] = []
  #running = 0

  constructor(private readonly loader: PhotoLoader) {}

  /** A thumbnail that is aborted before its turn is not requested. */
  async load(id: string, size: PhotoSize, signal: AbortSignal): Promise<Blob> {
    if (size !== 256) return this.loader(id, size)
    const known = this.#thumbnails.get(id)
    if (known) return known
    if (this.#running < AT_ONCE) this.#running++
    else await new Promise<void>((start) => this.#waiting.push(start))
    try {
      signal.throwIfAborted()
      const loading = this.#thumbnails.get(id) ?? this.loader(id, size)
      this.#thumbnails.set(id, loading)
      loading.catch(() => this.#thumbnails.delete(id))
      return await loading
    } finally {
      const next = this.#waiting.shift()
      if (next) next()
      else this.#running--
    }
  }
}
