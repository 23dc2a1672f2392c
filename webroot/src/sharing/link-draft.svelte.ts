import { type PlaceChoice, type Preview, previewRequest, type ShareRequest } from '../api/shares'
import type { Picture } from '../shared/view'
import { FormDraft } from '../state/form-draft.svelte'
import type { ShareSubject } from './dialog.svelte'
import { sharingError } from './errors'
import { daysProblem, expiryAfter, LIFETIMES, LIMITS } from './links'

/** Typing a date passes through other dates. In milliseconds. */
const TYPING_PAUSE = 300

type Choices = {
  title: string
  from: string
  to: string
  /** The empty text stands for the newest position of all devices. */
  device: string
  /** In minutes. */
  lifetime: number
  hasPhotos: boolean
  /** The IDs of photos. Undefined until the user has chosen. */
  picked: string[] | undefined
  /** The IDs of the places that the user has hidden. */
  hidden: string[]
}

/** The fields of the share dialog, and what a link with them would show. */
export class LinkDraft {
  readonly isLive: boolean
  /** Undefined unless an album is shared. */
  readonly album: { id: string; name: string } | undefined
  readonly lifetimes: number[]
  /** It outlasts the dialog, so it has neither the password nor a choice to show a sleeping place. */
  readonly form: FormDraft<Choices>
  password = $state('')
  /** Each changes by itself, so that typing a title does not start a check. */
  readonly from = $derived.by(() => this.form.values.from)
  readonly to = $derived.by(() => this.form.values.to)
  readonly hasPhotos = $derived.by(() => this.form.values.hasPhotos)
  readonly #device = $derived.by(() => this.form.values.device)
  /** What the link would show with all of its photos. Undefined while it is being checked. */
  checked = $state.raw<Preview | undefined>()
  checkError = $state('')
  /** Those of the last check. They stay listed during the next one. */
  places = $state.raw<PlaceChoice[]>([])
  #isSleepingPlaceShown = $state<Record<string, boolean>>({})
  /** Texts, so that a check with the same places does not start another. The server hides sleeping places by itself. */
  readonly #hiddenIds = $derived(this.#joinIds((place) => this.hides(place) && !place.often_slept_at))
  readonly #shownIds = $derived(this.#joinIds((place) => !this.hides(place) && place.often_slept_at))
  #attempt = $state(0)
  /** The first check starts at once. */
  #pause = 0

  constructor(subject: ShareSubject) {
    this.isLive = 'live' in subject
    const { all, usual } = LIFETIMES[this.isLive ? 'live' : 'days']
    this.lifetimes = all
    this.album = 'album' in subject ? { id: subject.album, name: subject.name } : undefined
    const { from, to } = 'from' in subject ? subject : { from: '', to: '' }
    const title = ('title' in subject && subject.title) || ''
    const device = ('live' in subject && subject.device) || ''
    this.form = new FormDraft<Choices>(`new-link:${JSON.stringify(subject)}`, () => ({ title, from, to, device, lifetime: usual, hasPhotos: !!this.album, picked: undefined, hidden: [] }))
  }

  /** Why the days cannot be shared, or the empty text. */
  get daysProblem(): string {
    return this.from && this.to ? daysProblem(this) : ''
  }

  get hasValidScope(): boolean {
    return this.isLive || !!this.album || (!!this.from && !!this.to && !this.daysProblem)
  }

  /** The photos that can be chosen, other than pictures of chats. */
  get offered(): Picture[] {
    return this.checked?.photos ?? this.checked?.days.flatMap((day) => day.photos) ?? []
  }

  /** The chosen photos, without those that other days have taken out of the picker. An album starts with all, if they fit into a link. */
  get photos(): string[] {
    const ids = this.hasPhotos && this.checked ? [...this.offered, ...this.checked.choices.chat_photos].map(({ id }) => id) : []
    const picked = this.form.values.picked ?? (this.album && ids.length <= LIMITS.photos ? ids : [])
    return ids.filter((id) => picked.includes(id))
  }

  set photos(ids: string[]) {
    this.form.values.picked = ids
  }

  /** A place where the user often sleeps is hidden until they decide otherwise. */
  hides(place: PlaceChoice): boolean {
    return place.often_slept_at ? !this.#isSleepingPlaceShown[place.id] : this.form.values.hidden.includes(place.id)
  }

  setHidden(place: PlaceChoice, isHidden: boolean): void {
    if (place.often_slept_at) this.#isSleepingPlaceShown[place.id] = !isHidden
    else this.form.values.hidden = [...this.form.values.hidden.filter((id) => id !== place.id), ...(isHidden ? [place.id] : [])]
  }

  /** The request without its password, which a preview does not need. */
  request(): ShareRequest {
    const title = this.form.values.title.trim()
    return { ...this.#scope(this.photos), ...(title && { title }), expires: expiryAfter(this.form.values.lifetime) }
  }

  checkAgain(): void {
    this.#attempt++
  }

  /** Keeps `checked` up to date when it runs in an effect. Returns a function that drops the result. */
  check(): () => void {
    void this.#attempt
    const request = this.hasValidScope && this.#scope(this.hasPhotos || [])
    let isWanted = true
    ;[this.checked, this.checkError] = [undefined, '']
    const load = () => request && previewRequest(request).then((preview) => isWanted && ([this.checked, this.places] = [preview, preview.choices.places]), (e: unknown) => isWanted && (this.checkError = sharingError(e)))
    const timer = setTimeout(load, this.#pause)
    this.#pause = TYPING_PAUSE
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }

  #joinIds(isListed: (place: PlaceChoice) => boolean): string {
    return this.places.flatMap((place) => (isListed(place) ? [place.id] : [])).join()
  }

  #scope(photos: string[] | true): ShareRequest {
    const shown = this.#shownIds ? { shown_places: this.#shownIds.split(',') } : {}
    if (this.album) return { album: this.album.id, photos, ...shown }
    return this.isLive ? { live: true, ...(this.#device && { device: this.#device }), ...shown } : { from: this.from, to: this.to, photos, hidden_places: this.#hiddenIds.split(',').filter(Boolean), ...shown }
  }
}
