import { isWithin, listMainEntries } from '../logic/navigation'
import { formatRoute, type Route } from '../logic/url'
import { devices } from '../state/devices.svelte'
import { lake } from '../state/lake.svelte'
import { router } from '../state/router.svelte'
import { w } from '../words'

export interface Link {
  name: string
  href: string
  isCurrent: boolean
}

export const linkTo = (route: Route): Link => ({
  name: w.pages[route.page],
  href: formatRoute(route.page === 'map' ? router.lastMap : route),
  isCurrent: isWithin(router.route, route),
})

/** Lists the main entries of the signed-in account. */
export const listEntries = () => listMainEntries({ summary: lake.summary, hasTimeline: !!lake.life, hasYears: !!lake.history, hasDevices: !!devices.all?.length })

export const nameAccount = (): string => lake.session?.account.name ?? ''
