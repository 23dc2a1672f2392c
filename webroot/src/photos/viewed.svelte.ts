import { ApiError } from '../api/http'
import { mediaDetails, type MediaDetails, type Photo, photoFaces, type PhotoFaces, photoOf } from '../api/photos'
import { lake } from '../state/lake.svelte'

/** Milliseconds. The files of photos that only fly past are not read. */
const DETAILS_DELAY = 200

/** The photo in the viewer as it is now, with what a list does not have. Create it while a component initialises. */
export class ViewedPhoto {
  readonly #listed: () => Photo | undefined
  #loaded = $state.raw<{ of: string; photo: Photo } | undefined>()
  details = $state.raw<MediaDetails | undefined>()
  /** The names that the photo is tagged with, and the faces that some of them have. */
  tags = $state.raw<PhotoFaces | undefined>()
  #failedId = $state<string>()

  constructor(listed: () => Photo | undefined) {
    this.#listed = listed
    const id = $derived(listed()?.id)
    const file = $derived(listed()?.file?.id)
    // A refusal is expected: during an import there may be no result yet, and the slide says why a file is unreadable.
    const noteFailure = (e: unknown) => void (e instanceof ApiError && e.status >= 500 && (this.#failedId = id))
    $effect(() => {
      void lake.dataVersion
      const [of, stop] = [id, new AbortController()]
      // The ID of a photo changes with its time, but that of its file does not.
      if (of) photoOf(file ?? of, stop.signal).then((photo) => (this.#loaded = { of, photo }), noteFailure)
      return () => stop.abort()
    })
    $effect(() => {
      const [of, stop] = [file, new AbortController()]
      this.details = undefined
      const timer = setTimeout(() => of && mediaDetails(of, stop.signal).then((found) => (this.details = found), noteFailure), DETAILS_DELAY)
      return () => {
        clearTimeout(timer)
        stop.abort()
      }
    })
    const knownId = $derived.by(() => (this.#loaded?.of === id ? this.photo?.id : undefined))
    $effect(() => {
      const stop = new AbortController()
      this.tags = undefined
      if (knownId) photoFaces(knownId, stop.signal).then((found) => (this.tags = found), noteFailure)
      return () => stop.abort()
    })
  }

  /** Whether some of its details or faces could not be loaded. */
  get isIncomplete(): boolean {
    return !!this.tags?.incomplete || (!!this.#failedId && this.#failedId === this.#listed()?.id)
  }

  get photo(): Photo | undefined {
    const listed = this.#listed()
    return listed && this.#loaded?.of === listed.id ? this.#loaded.photo : listed
  }
}
