import * as api from '../api/people'
import { Loaded, refill } from '../mail/loaded.svelte'

/** The people that match a query, page by page. Create it while a component initialises. */
export class PeoplePages extends Loaded<api.People> {
  /** The previous result stays while the user types. */
  latest = $state.raw<api.People | undefined>()
  more: () => void

  constructor(filter: () => [query: string, order: api.Order], pageSize: number) {
    async function next(shown: api.ListedPerson[], signal: AbortSignal): Promise<api.People> {
      const page = await api.people(...filter(), pageSize, shown.length, signal)
      // An import may reorder the list between two pages.
      const added = page.people.filter(({ id }) => !shown.some((other) => other.id === id))
      return { ...page, people: [...shown, ...added], total: added.length ? page.total : shown.length }
    }
    super({
      key: () => JSON.stringify(filter()),
      load: async (signal, shown) => refill(await next([], signal), (list) => list.people.length < Math.min(list.total, shown?.people.length ?? 0), (list) => next(list.people, signal)),
      isPending: (list) => list.indexing,
    })
    this.more = () => void this.extend((shown, signal) => next(shown.people, signal))
    $effect.pre(() => {
      if (this.isSettled) this.latest = this.value
    })
  }
}
