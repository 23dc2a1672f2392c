import type { AnswerEvent, CacheNode, Explanation, Minute, Region, RegionSettings, Shadow } from '../api/cache'
import { w } from '../words'
import { count, decimal, duration, percentText } from '../words/format'

const NBSP = '\u00a0'
const MIB = 1024 * 1024

/** A share in percent with one decimal. Only exact values are shown as 0 % or 100 %. */
export function percent(share: number | null): string {
  if (share === null) return '–'
  const shown = share >= 1 ? 100 : share <= 0 ? 0 : Math.min(99.9, Math.max(0.1, share * 100))
  return percentText(shown, 1)
}

/** A duration that may be far below a second. */
export function shortDuration(seconds: number): string {
  if (seconds <= 0) return `0${NBSP}s`
  if (seconds < 0.001) return `<${NBSP}1${NBSP}ms`
  return seconds < 1 ? `${Math.round(seconds * 1000)}${NBSP}ms` : duration(seconds)
}

/** A mean load time: below ten milliseconds with one decimal. */
export const millis = (ms: number | null): string => (ms === null ? '–' : ms < 10 ? `${decimal(ms, 1)}${NBSP}ms` : shortDuration(ms / 1000))

/** A difference in points of a percentage, with its sign. */
export const points = (pp: number): string => `${pp < 0 ? '−' : '+'}${decimal(Math.abs(pp), 1)}`

/** One segment of a bar and its text in the legend. */
export interface BarPart {
  key: string
  label: string
  value: number
  text: string
  meaning: string
}

/** Widths in percent of `all`. Values above 0 get at least `least` percent, so that they can be seen; the sum is at most 100. */
export function widths(values: number[], all: number, least = 0.8): number[] {
  if (all <= 0) return values.map(() => 0)
  const wide = values.map((v) => (v > 0 ? Math.max(least, (v / all) * 100) : 0))
  const sum = wide.reduce((a, b) => a + b, 0)
  return sum > 100 ? wide.map((w) => (w / sum) * 100) : wide
}

export const requests = (r: Region): number => r.hits.heap + r.hits.redis + r.hits.warmed + r.misses

const part = (key: string, [label, meaning]: [string, string], value: number, text: string): BarPart => ({ key, label, value, text, meaning })

export function answerOrigins(r: Region): BarPart[] {
  const { origin } = w.settings.cachePage
  return [
    part('heap', origin.heap, r.hits.heap, count(r.hits.heap)),
    part('warmed', origin.warmed, r.hits.warmed, count(r.hits.warmed)),
    part('redis', origin.redis, r.hits.redis, count(r.hits.redis)),
    part('store', origin.store, r.misses, count(r.misses)),
  ]
}

export function memoryParts(r: Region): BarPart[] {
  const read = Math.max(0, r.bytes - r.stagedBytes)
  const { memoryPart } = w.settings.cachePage
  return [part('heap', memoryPart.used, read, memory(read)), part('staged', memoryPart.staged, r.stagedBytes, memory(r.stagedBytes))]
}

export function databaseTime(r: Region): BarPart[] {
  const { databasePart } = w.settings.cachePage
  return [
    part('saved', databasePart.saved, r.databaseSecondsSaved, shortDuration(r.databaseSecondsSaved)),
    part('store', databasePart.spent, r.databaseSecondsSpent, shortDuration(r.databaseSecondsSpent)),
  ]
}

const MINUTE = 60_000

/** Fills the history up to 60 minutes. Minutes before the start of the process have no requests. */
export function lastHour(history: Minute[]): Minute[] {
  const first = history[0] ? Date.parse(history[0].at) : Date.now()
  const before = Array.from({ length: Math.max(0, 60 - history.length) }, (_, i) => ({ at: new Date(first - (i + 1) * MINUTE).toISOString(), requests: 0, hitRatio: null }))
  return [...before.reverse(), ...history]
}

/** The SVG paths of the chart: a bar for the requests of each minute, and lines for the hit ratio, with gaps in minutes without requests. */
export function hourChart(history: Minute[], width: number, height: number): { bars: string; lines: string[]; dot: [number, number] | undefined; peak: number } {
  const peak = Math.max(0, ...history.map((m) => m.requests))
  const slot = width / Math.max(1, history.length)
  const bar = Math.max(1, slot - 1.5)
  const bars = history
    .map((m, i) => {
      if (!m.requests) return ''
      const h = Math.max(1.5, (m.requests / peak) * height)
      return `M${(i * slot).toFixed(1)} ${height}v${(-h).toFixed(1)}h${bar.toFixed(1)}v${h.toFixed(1)}z`
    })
    .join('')
  const runs: [number, number][][] = []
  let open = false
  history.forEach((m, i) => {
    if (m.hitRatio === null) return void (open = false)
    if (!open) runs.push([])
    open = true
    runs.at(-1)?.push([i * slot + bar / 2, 4 + (1 - m.hitRatio) * (height - 8)])
  })
  const lines = runs.filter((r) => r.length > 1).map((r) => r.map(([x, y]) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' '))
  return { bars, lines, dot: runs.at(-1)?.at(-1), peak }
}

/** The chart in one sentence, for screen readers. */
export function hourText(history: Minute[]): string {
  const asked = history.filter((m) => m.requests > 0)
  if (!asked.length) return w.settings.cachePage.quietHour
  const all = asked.reduce((sum, m) => sum + m.requests, 0)
  const hits = asked.reduce((sum, m) => sum + m.requests * (m.hitRatio ?? 0), 0)
  return w.settings.cachePage.hour(all, percent(hits / all), Math.max(...asked.map((m) => m.requests)))
}

const POLICIES: Record<string, string> = {
  lru: 'LRU', fifo: 'FIFO', lfu: 'LFU', 'decayed-lfu': 'Decayed LFU', random: 'Random', sieve: 'SIEVE', 's3-fifo': 'S3-FIFO', arc: 'ARC', cost: 'COST', 'w-tiny-lfu': 'W-TinyLFU',
}
export const policyName = (policy: string): string => POLICIES[policy] ?? policy

/** With fewer requests the comparison of policies, which uses a sample of the keys, means nothing. */
export const MIN_REQUESTS = 300

const measuredShadows = (r: Region): Shadow[] => (requests(r) < MIN_REQUESTS ? [] : r.shadows.filter((s) => s.hitRatio !== null))
const shadowOf = (r: Region, policy: string): Shadow | undefined => measuredShadows(r).find((s) => s.policy === policy)

/** The name of a policy with its hit ratio, such as "LRU · would hit 71.2 %". Redis and warming are not counted. */
export function policyOption(r: Region, policy: string): string {
  const ratio = shadowOf(r, policy)?.hitRatio ?? null
  const name = policyName(policy)
  if (ratio === null) return name
  return policy === r.policy ? w.settings.cachePage.inUse(name, percent(ratio)) : w.settings.cachePage.wouldHit(name, percent(ratio))
}

/** The policy that the advice recommends. If it names several besides the current one, that which saves the database most. */
export function advisedPolicy(r: Region): string | undefined {
  if (!r.advice) return undefined
  const words = ` ${r.advice.toLowerCase().replace(/[^a-z0-9-]+/g, ' ')} `
  const names = r.shadows.map((s) => s.policy).filter((p) => p !== r.policy)
  const named = (p: string) => words.includes(` ${p} `) || words.includes(` ${policyName(p).toLowerCase()} `)
  return names.filter(named).sort((a, b) => (shadowOf(r, b)?.databaseSecondsSaved ?? 0) - (shadowOf(r, a)?.databaseSecondsSaved ?? 0))[0]
}

/** The policies that can be compared, sorted by the database time they would have saved. */
export const rankedShadows = (r: Region): Shadow[] =>
  measuredShadows(r).sort((a, b) => b.databaseSecondsSaved - a.databaseSecondsSaved || (b.hitRatio ?? 0) - (a.hitRatio ?? 0))

const TTLS = [0, 60, 600, 3600, 21_600, 86_400]

/** Choices for the time to live, in seconds. They always include the current value. 0 means no limit. */
export const ttlChoices = (current: number | null): [number, string][] =>
  [...new Set([...TTLS, current ?? 0])].sort((a, b) => a - b).map((s) => [s, s ? duration(s) : w.settings.cachePage.noLimit])

/** Bytes as mebibytes with two decimals. */
export const mebibytes = (n: number): number => Math.round((n / MIB) * 100) / 100

/** Bytes as text in KiB or MiB. */
export function memory(n: number): string {
  if (n < MIB) return `${n > 0 ? Math.max(1, Math.round(n / 1024)) : 0}${NBSP}KiB`
  const v = n / MIB
  return `${decimal(v, v < 100 ? 1 : 0)}${NBSP}MiB`
}

/** Converts typed mebibytes to bytes. Returns a message if the text is not a valid size. */
export function parseMebibytes(typed: string): number | string {
  const n = Number(typed.trim().replace(',', '.'))
  if (!typed.trim() || !Number.isFinite(n)) return w.settings.cachePage.sizeMalformed
  if (n <= 0) return w.settings.cachePage.sizeTooSmall
  return Math.round(n * MIB)
}

/** The region with changed settings applied. */
export const withChange = (r: Region, change: Partial<RegionSettings>): Region => {
  const { bytes: bound, ...rest } = change
  return { ...r, ...rest, boundBytes: bound ?? r.boundBytes }
}

export const sourceName = (source: string): string => w.settings.cachePage.sources[source]?.[0] ?? source
export const sourceDescription = (source: string): string => w.settings.cachePage.sources[source]?.[1] ?? ''
export const regionName = (name: string): string => w.settings.cachePage.regions[name]?.[0] ?? name
export const regionDescription = (name: string): string => w.settings.cachePage.regions[name]?.[1] ?? ''

/** How this process learns of the commits of other processes. */
export const hintsText = (node: CacheNode): string => w.settings.cachePage.hints[node.hints]

export const caughtUpText = (ms: number | null): string =>
  ms === null ? w.settings.cachePage.notCaughtUp : w.settings.cachePage.caughtUp(shortDuration(ms / 1000))

/** The path of an answer, such as /api/summary, from a pasted URL or a part of one. */
export function answerPath(pasted: string): string {
  const text = pasted.trim()
  const path = /^https?:\/\//i.test(text) ? text.replace(/^https?:\/\/[^/]*/i, '') : text
  if (!path || path.startsWith('/')) return path
  return path.startsWith('api/') ? `/${path}` : `/api/${path}`
}

/** The events, oldest first. */
export const eventsByTime = (explanation: Explanation): AnswerEvent[] => [...explanation.events].sort((a, b) => a.at.localeCompare(b.at))
