import type { PageRequest, PhotoDays } from '../api/photos'
import { dayOf, isoOf } from '../words/format'

/** Consecutive photos of a list: those of a day or a month, or the undated ones, whose key is empty. */
export interface Run {
  key: string
  first: number
  count: number
}

export const PAGE_SIZE = 200

/** The last item that starts at or before a value, or the first item. */
export function lastAt<T>(items: T[], value: number, start: (item: T) => number): T | undefined {
  let [low, high] = [0, items.length - 1]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (start(items[middle] as T) <= value) low = middle
    else high = middle - 1
  }
  return items[low]
}

export const runAt = <T extends { first: number }>(runs: T[], index: number): T | undefined => lastAt(runs, index, (run) => run.first)

/** The days of a list in its order. Undated photos come last. */
export function dayRuns({ days, undated }: PhotoDays, newestFirst: boolean): Run[] {
  let next = 0
  return [...(newestFirst ? days : days.toReversed()), { day: '', count: undated }]
    .filter(({ count }) => count > 0)
    .map(({ day, count }) => ({ key: day, first: (next += count) - count, count }))
}

/** The requests for a page. They name its days, so that the server need not skip everything before them. */
export function requestsFor(runs: Run[], page: number): PageRequest[] {
  const from = page * PAGE_SIZE
  const undated = runs.find((run) => !run.key)
  const datedEnd = Math.min(from + PAGE_SIZE, undated?.first ?? Infinity)
  const [first, last] = [runAt(runs, from), runAt(runs, datedEnd - 1)]
  const requests: PageRequest[] = []
  if (first?.key && last) {
    const [oldest = '', newest = ''] = [first.key, last.key].sort()
    requests.push({ from: oldest, to: isoOf(dayOf(newest) + 1), skip: from - first.first, limit: datedEnd - from })
  }
  if (undated && undated.first < from + PAGE_SIZE) {
    requests.push({ undated: true, skip: Math.max(0, from - undated.first), limit: from + PAGE_SIZE - Math.max(from, undated.first) })
  }
  return requests
}
