import { availableTopics, findTopic } from '../browse/topics.svelte'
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

function namePage({ page, id }: Route): string {
  const topic = page === 'browse' && findTopic(id)
  return topic ? w.browse.topics[topic] : w.pages[page]
}

export const linkTo = (route: Route): Link => ({
  name: namePage(route),
  href: formatRoute(route.page === 'map' ? router.lastMap : route),
  isCurrent: isWithin(router.route, route),
})

/** Lists the main entries of the signed-in account. */
export const listEntries = () => listMainEntries({ summary: lake.summary, hasTimeline: !!lake.life, hasYears: !!lake.history, hasDevices: !!devices.all?.length, topics: availableTopics.all })

export const nameAccount = (): string => lake.session?.account.displayName ?? lake.session?.account.name ?? ''
