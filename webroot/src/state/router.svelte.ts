import { formatRoute, type Page, parseRoute, type Route } from '../logic/url'

/** The URL hash as state. It decides what the page shows. */
class Router {

  route = $state.raw<Route>(parseRoute(location.hash))
  /** The last route of the map, for the link back to it. */
  lastMap = $state.raw<Route>({ page: 'map' })
  /** The hash before the latest navigation. */
  previous = ''
  /** Whether the address has named no page yet, so that the start page can still be chosen. */
  isAtStart = /^#?\/?$/.test(location.hash)

  constructor() {
    this.#rememberMap()
    addEventListener('hashchange', () => {
      this.isAtStart = false
      this.previous = formatRoute(this.route)
      this.route = parseRoute(location.hash)
      this.#rememberMap()
    })
  }

  /** Opens another page, with a new entry in the browser's history. */
  navigate(to: Route): void {
    if (formatRoute(to) === location.hash) return
    location.hash = formatRoute(to)
  }

  /** Changes parts of the route; undefined removes a part. Only `push` adds an entry to the browser's history. */
  update(part: { [K in keyof Route]?: Route[K] | undefined }, push = false): void {
    const next = Object.fromEntries(Object.entries({ ...this.route, ...part }).filter(([, v]) => v !== undefined)) as unknown as Route
    const hash = formatRoute(next)
    if (hash === location.hash) return
    if (push) history.pushState(null, '', hash)
    else history.replaceState(null, '', hash)
    this.route = next
    this.#rememberMap()
  }

  /** Changes the ID after a request, unless the user has left the page, because another page would misread it. */
  updateOn(page: Page, part: Parameters<Router['update']>[0], push = false): void {
    if (this.route.page === page) this.update(part, push)
  }

  #rememberMap(): void {
    if (this.route.page !== 'map') return
    const route = { ...this.route }
    delete route.pin
    this.lastMap = route
  }
}

export const router = new Router()

/** The address of a page. */
export const href = (page: Page, id?: string | number): string => formatRoute(id === undefined ? { page } : { page, id: String(id) })

/** The address that opens a document over the current page. */
export const linkToDocument = (id: string): string => formatRoute({ ...router.route, document: { id } })
