import type { Summary } from '../api/types'
import type { Life } from '../logic/life'
import type { Page } from '../logic/url'

/** Kinds of records that give the Health page something to show. A phone's battery level alone does not. */
const HEALTH = /^(steps|sleep|workout|weight|height|distance|floors|measure|respiration|.*heart_rate.*|.*_energy|.*_pressure|body_.*|blood_.*)$/

export const hasChats = (summary: Pick<Summary, 'features'> | undefined): boolean => !!(summary?.features['chat'] || summary?.features['call'])

/** The sections of the navigation that have data, in order. */
export function sectionsOf(summary: Pick<Summary, 'features' | 'located'> | undefined, life: Pick<Life, 'trips'> | null | undefined, hasYears = !!life): Page[] {
  const kinds = Object.entries(summary?.features ?? {}).flatMap(([kind, n]) => (n ? [kind] : []))
  const sections: [Page, boolean][] = [
    ['life', true],
    ['map', !!life || !!summary?.located],
    ['places', !!life],
    ['trips', !!life],
    ['years', hasYears],
    ['photos', kinds.includes('media')],
    ['mail', kinds.includes('message')],
    ['chats', hasChats(summary)],
    ['people', kinds.includes('contact') || kinds.includes('message') || hasChats(summary)],
    ['vitals', kinds.some((kind) => HEALTH.test(kind))],
    ['documents', kinds.includes('document') || kinds.includes('message')],
  ]
  return sections.flatMap(([page, hasData]) => (hasData ? [page] : []))
}

/** How many sections the bar shows in a window of this width. The others go into a menu, which never has only one. */
export function shownInBar(sections: number, width: number): number {
  const room = width >= 1360 ? sections : width >= 1280 ? 9 : width >= 1000 ? 6 : width >= 850 ? 4 : 3
  return sections <= room + 1 ? sections : room
}
