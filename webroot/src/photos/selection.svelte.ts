import { SvelteMap } from 'svelte/reactivity'
import type { Photo } from '../api/photos'
import { lake } from '../state/lake.svelte'
import { toasts } from '../state/toasts.svelte'
import { w } from '../words'
import type { PhotoList } from './lists.svelte'

const LIMIT = 1000

/** The photos that the user has selected in the gallery. */
export class PhotoSelection {
  /** Whether a click selects a photo instead of opening it. */
  isActive = $state(false)
  readonly #photos = new SvelteMap<string, Photo>()
  /** The index of the photo that was toggled last, where a range starts. */
  #last: number | undefined

  get photos(): Photo[] {
    return [...this.#photos.values()]
  }

  has(photo: Photo | undefined): boolean {
    return !!photo && this.#photos.has(photo.id)
  }

  /** Selects or deselects a photo, and with `isRange` all those since the previous one too. */
  toggle(list: PhotoList, index: number, isRange: boolean): void {
    const from = isRange ? (this.#last ?? index) : index
    this.#last = index
    this.set(list, Math.min(from, index), Math.abs(from - index) + 1, !this.has(list.at(index)))
  }

  /** Selects or deselects consecutive photos, all or none. */
  set(list: PhotoList, first: number, count: number, isSelected: boolean): void {
    this.isActive = true
    if (count > LIMIT) return void toasts.error(w.photos.tooMany(LIMIT))
    Promise.all(Array.from({ length: count }, (_, i) => list.load(first + i))).then((loaded) => {
      const changed = loaded.filter((photo): photo is Photo => !!photo && this.has(photo) !== isSelected)
      if (isSelected && this.#photos.size + changed.length > LIMIT) return void toasts.error(w.photos.tooMany(LIMIT))
      for (const photo of this.isActive ? changed : []) {
        if (isSelected) this.#photos.set(photo.id, photo)
        else this.#photos.delete(photo.id)
      }
    }, (e: unknown) => lake.report(e))
  }

  clear(): void {
    this.isActive = false
    this.#last = undefined
    this.#photos.clear()
  }
}
