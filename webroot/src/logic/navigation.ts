import type { Summary } from '../api/types'
import type { DayNumber } from '../words/format'
import type { Page, Route } from './url'

/** Kinds of records that give the Health page something to show. A phone's battery level alone does not. */
const HEALTH = /^(steps|sleep|workout|weight|height|distance|floors|measure|respiration|.*heart_rate.*|.*_energy|.*_pressure|body_.*|blood_.*)$/

/** One of the main entries. If it has several pages, it is a menu. */
export interface MainEntry {
  name: 'today' | 'life' | 'map' | 'travel' | 'photos' | 'people' | 'library'
  routes: Route[]
}

/** What an account has, and therefore which pages are worth offering. */
export interface Holdings {
  summary: Pick<Summary, 'features' | 'located'> | undefined
  hasTimeline: boolean
  hasYears: boolean
  hasDevices: boolean
  topics: string[]
}

export const hasChats = (summary: Pick<Summary, 'features'> | undefined): boolean => !!(summary?.features['chat'] || summary?.features['call'])

/** Lists the main entries with those of their pages that have data. */
export function listMainEntries({ summary, hasTimeline, hasYears, hasDevices, topics }: Holdings): MainEntry[] {
  const kinds = Object.entries(summary?.features ?? {}).flatMap(([kind, records]) => (records ? [kind] : []))
  const hasMail = kinds.includes('message')
  const isTracked = hasTimeline || hasDevices
  const offer = (pages: Partial<Record<Page, boolean>>): Route[] => (Object.keys(pages) as Page[]).filter((page) => pages[page]).map((page) => ({ page }))
  const browsed = topics.map((id): Route => ({ page: 'browse', id }))
  const entries: MainEntry[] = [
    { name: 'today', routes: offer({ today: kinds.length > 0 || !!summary?.located }) },
    { name: 'life', routes: offer({ life: true }) },
    { name: 'map', routes: offer({ map: hasTimeline || !!summary?.located }) },
    { name: 'travel', routes: offer({ places: hasTimeline, trips: hasTimeline, countries: hasTimeline, geofences: isTracked }) },
    { name: 'photos', routes: offer({ photos: kinds.includes('media') }) },
    { name: 'people', routes: offer({ people: kinds.includes('contact') || hasMail || hasChats(summary), mail: hasMail, chats: hasChats(summary), family: isTracked }) },
    { name: 'library', routes: [...offer({ years: hasYears, memories: hasYears, vitals: kinds.some((kind) => HEALTH.test(kind)), documents: kinds.includes('document') || hasMail, payments: kinds.includes('payment') }), ...browsed] },
  ]
  return entries.filter(({ routes }) => routes.length)
}

export type StartPage = 'today' | 'life'

/** An account with a record of the last days starts on Today. */
const RECENT_DAYS = 7

/** Picks the page on which the interface opens. @param lastDays the last day of each kind of data, where there is any */
export const pickStartPage = (chosen: StartPage | undefined, lastDays: (DayNumber | undefined)[], today: DayNumber): StartPage =>
  chosen ?? (lastDays.some((day) => day !== undefined && day >= today - RECENT_DAYS) ? 'today' : 'life')

/** The groups of the settings page. Sharing has a page of its own, and only the administrator has Backup. */
export const SETTINGS_GROUPS = ['general', 'history', 'connections', 'sharing', 'data', 'backup', 'account'] as const
export type SettingsGroup = (typeof SETTINGS_GROUPS)[number]

const GROUPS_OF_PAGES: Partial<Record<Page, SettingsGroup>> = { about: 'general', devices: 'connections', sharing: 'sharing', zones: 'sharing', sessions: 'account', audit: 'account' }

/** Finds the group of settings to which an address belongs, if any. */
export function findSettingsGroup({ page, id }: Route): SettingsGroup | undefined {
  if (page !== 'settings') return GROUPS_OF_PAGES[page]
  if (id === 'immich') return 'connections'
  return id === 'export' ? 'data' : (SETTINGS_GROUPS.find((group) => group === id && group !== 'sharing') ?? 'general')
}

const PARENTS: Partial<Record<Page, Page>> = { day: 'life', place: 'places', trip: 'trips' }

/** Whether the shown address is the target of a link in the navigation, or a page below it. */
export const isWithin = (shown: Route, target: Route): boolean => (PARENTS[shown.page] ?? shown.page) === target.page && (!target.id || target.id === shown.id)
