import { type DocumentList, listDocuments } from '../api/documents'
import { Loaded, refill } from '../mail/loaded.svelte'
import { lake } from '../state/lake.svelte'

/** Local days, of which `to` is not included. */
export interface Days {
  from: string
  to: string
}

const PAGE = 8

/** The documents of some days, page by page. Create it while a component initialises. */
export class PeriodDocuments {
  readonly loaded: Loaded<DocumentList | undefined>
  readonly #days: () => Days | undefined

  constructor(days: () => Days | undefined) {
    this.#days = () => (lake.summary?.features['document'] || lake.summary?.features['message'] ? days() : undefined)
    this.loaded = new Loaded({
      key: () => JSON.stringify(this.#days() ?? null),
      load: async (signal, shown) => {
        if (!this.#days()) return undefined
        const isShort = (list: DocumentList) => !!list.next && list.documents.length < (shown?.documents.length ?? 0)
        return refill(await this.#loadNext(undefined, signal), isShort, (list) => this.#loadNext(list, signal))
      },
    })
  }

  get total(): number {
    return this.loaded.value?.total ?? 0
  }

  showMore = (): Promise<void> => this.loaded.extend((shown, signal) => this.#loadNext(shown, signal))

  async #loadNext(shown: DocumentList | undefined, signal: AbortSignal): Promise<DocumentList> {
    const page = await listDocuments({ ...this.#days(), limit: String(PAGE) }, shown?.next ?? null, signal)
    return { ...page, documents: [...(shown?.documents ?? []), ...page.documents] }
  }
}
