import { SvelteMap } from 'svelte/reactivity'
import { type Photo, photoDays, type PhotoDays, type PhotoFilter, photoPage } from '../api/photos'
import { dayRuns, PAGE_SIZE, requestsFor, type Run } from '../logic/gallery'
import { aspectOf, tileAspect } from '../logic/photos'
import { lake } from '../state/lake.svelte'

/** Photos in some order, which may not all be loaded. */
export interface PhotoList {
  readonly total: number
  at(index: number): Photo | undefined
  /** Loads a photo. It is undefined if the list has become shorter. */
  load(index: number): Promise<Photo | undefined>
  /** The list after a photo has been hidden or deleted. */
  without(index: number): Promise<PhotoList>
}

export const listOf = (photos: Photo[]): PhotoList => ({
  total: photos.length,
  at: (index) => photos[index],
  load: (index) => Promise.resolve(photos[index]),
  without: (index) => Promise.resolve(listOf(photos.toSpliced(index, 1))),
})

const KEPT_PAGES = 40
/** Milliseconds. Each change of shapes lays out the whole gallery, so those from thumbnails are collected. */
const RESHAPE_DELAY = 200

/** The photos that pass a filter, loaded page by page. */
export class Gallery implements PhotoList {
  readonly total: number
  readonly days: Run[]
  readonly #aspects: Float32Array
  /** Counts the changes of the shapes. */
  #reshaped = $state(0)
  readonly #measured: [index: number, aspect: number][] = []
  readonly #filter: PhotoFilter
  readonly #order: 'newest' | 'oldest'
  readonly #pages = new SvelteMap<number, Photo[]>()
  /** The version of the lake's data at which each page was last requested. */
  readonly #versions: Record<number, number> = {}
  readonly #loading: Record<number, Promise<void>> = {}

  constructor(filter: PhotoFilter, counts: PhotoDays, order: 'newest' | 'oldest') {
    this.total = counts.total
    this.days = dayRuns(counts, order === 'newest')
    this.#aspects = new Float32Array(counts.total).fill(4 / 3)
    this.#filter = filter
    this.#order = order
  }

  /** The photos of a filter, oldest first. */
  static async of(filter: PhotoFilter): Promise<Gallery> {
    return new Gallery(filter, await photoDays(filter), 'oldest')
  }

  /** The shape of each photo. It is a guess until the photo is loaded. */
  get aspects(): Float32Array {
    void this.#reshaped
    return this.#aspects
  }

  /** Takes the shape of a photo from its thumbnail, if its file reports none or another one. */
  reshape(index: number, width: number, height: number): void {
    const aspect = tileAspect(width, height)
    if (Math.abs(aspect / (this.#aspects[index] ?? aspect) - 1) < 0.05 || this.#measured.push([index, aspect]) > 1) return
    setTimeout(() => {
      for (const [at, measured] of this.#measured.splice(0)) this.#aspects[at] = measured
      this.#reshaped++
    }, RESHAPE_DELAY)
  }

  async without(): Promise<Gallery> {
    return new Gallery(this.#filter, await photoDays(this.#filter), this.#order)
  }

  at(index: number): Photo | undefined {
    return this.#pages.get(Math.floor(index / PAGE_SIZE))?.[index % PAGE_SIZE]
  }

  async load(index: number): Promise<Photo | undefined> {
    const page = Math.floor(index / PAGE_SIZE)
    if (!this.#pages.has(page)) await (this.#loading[page] ??= this.#fetch(page).finally(() => delete this.#loading[page]))
    return this.at(index)
  }

  /** The index of a photo, which is searched for on its day; -1 if it is not there. */
  async indexOf(photo: Photo): Promise<number> {
    const { first = 0, count = 0 } = this.days.find((day) => day.key === (photo.day ?? '')) ?? {}
    for (let index = first; index < first + count; index++) {
      if ((this.at(index) ?? (await this.load(index)))?.id === photo.id) return index
    }
    return -1
  }

  /** Updates the stars of the loaded photos in a range. Their order and shapes stay, so that nothing moves. */
  async refreshFavourites(first: number, end: number): Promise<void> {
    const version = lake.dataVersion
    const outdated = [...this.#pages].filter(([page]) => page * PAGE_SIZE < end && (page + 1) * PAGE_SIZE > first && this.#versions[page] !== version)
    await Promise.all(outdated.map(async ([page, photos]) => {
      const marked = (await this.#request(page)).filter(({ favourite }) => favourite).map(({ id }) => id)
      if (this.#versions[page] === version) this.#pages.set(page, photos.map((photo) => (!!photo.favourite === marked.includes(photo.id) ? photo : { ...photo, favourite: !photo.favourite })))
    }))
  }

  async #request(page: number): Promise<Photo[]> {
    this.#versions[page] = lake.dataVersion
    return (await Promise.all(requestsFor(this.days, page).map((request) => photoPage({ ...this.#filter, order: this.#order, ...request })))).flat()
  }

  async #fetch(page: number): Promise<void> {
    const photos = await this.#request(page)
    const [farthest] = [...this.#pages.keys()].sort((a, b) => Math.abs(b - page) - Math.abs(a - page))
    if (this.#pages.size >= KEPT_PAGES && farthest !== undefined) this.#pages.delete(farthest)
    this.#pages.set(page, photos)
    photos.forEach((photo, i) => (this.#aspects[page * PAGE_SIZE + i] = aspectOf(photo)))
    this.#reshaped++
  }
}
