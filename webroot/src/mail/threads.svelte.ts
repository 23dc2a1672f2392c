import * as api from '../api/mail'
import { Loaded, refill } from './loaded.svelte'

/** The threads that match a filter, page by page. Create it while a component initialises. */
export class ThreadPages extends Loaded<api.ThreadPage> {
  more: () => void

  constructor(filter: () => api.ThreadFilter, pageSize: number) {
    async function next(shown: api.ThreadPage, signal: AbortSignal): Promise<api.ThreadPage> {
      const page = await api.threads(filter(), pageSize, shown.next ?? undefined, signal)
      return { ...page, threads: [...shown.threads, ...page.threads] }
    }
    super({
      key: () => JSON.stringify(filter()),
      load: async (signal, shown) =>
        refill(await api.threads(filter(), pageSize, undefined, signal), (list) => !!list.next && list.threads.length < (shown?.threads.length ?? 0), (list) => next(list, signal)),
      isPending: (page) => page.indexing,
    })
    this.more = () => void this.extend(next)
  }
}
