import type { Preview } from '../api/devices'
import { w } from '../words'
import { dateTime, decimal, words } from '../words/format'

/** Of a value in a list of choices, in characters. */
const LONGEST = 32

export const fieldName = (field: string): string => w.live.mapping.fields[field] ?? words(field)

/** What a field can point to in an example. `records` takes a list. What it points to now stays a choice, also if the example lacks it. */
export function choicesOf(field: string, values: Preview['fields'], chosen: string | undefined): [pointer: string, text: string][] {
  const choices = new Map<string, string>()
  for (const { pointer, value } of values) {
    if (field !== 'records') choices.set(pointer, `${pointer}: ${String(value).slice(0, LONGEST)}`)
    else for (const { index } of pointer.matchAll(/(?<=.)\/0(?=\/)/g)) choices.set(pointer.slice(0, index), pointer.slice(0, index))
  }
  if (chosen && !choices.has(chosen)) choices.set(chosen, chosen)
  return [...choices]
}

/** A record of a preview in words. */
export function recordText(r: Preview['records'][number]): string {
  const what = r.lat !== undefined && r.lon !== undefined ? { lat: r.lat, lon: r.lon } : { [r.kind]: r.value }
  const values = Object.entries(what).map(([field, n]) => (n === undefined ? fieldName(field) : `${fieldName(field)}: ${decimal(n, 5)}`))
  return [...(r.time ? [dateTime(r.time)] : []), ...values].join(' · ')
}
