import type { DocumentSummary } from '../api/documents'
import { w } from '../words'
import { dayOf, type DayNumber, shortDayAndYear, today } from '../words/format'
import { locale } from '../words/locale'

/** Whether an email's attachment is a document. The SQL function `document_type` has the same rule. */
export const isDocument = ({ name, type }: { name: string; type: string }): boolean =>
  /\.(pdf|(doc|xls|pp[st])[xm]?|od[tsp]|[ct]sv|rtf|epub|txt|md)$/i.test(name) ||
  /^application\/pdf$|spreadsheet|presentation|wordprocessing|opendocument|ms-excel|ms-powerpoint|msword|\/rtf|\/epub/.test(type) ||
  (/^text\/(plain|csv)$/.test(type) && !/\.(js|css|asc|sig)$/i.test(name))

/** Only the time of a message depends on the viewer's zone. Any other is a date, which is sent as noon in UTC. */
export function findDay({ time, timeFrom }: DocumentSummary): DayNumber | undefined {
  if (!time) return undefined
  return timeFrom === 'message' ? today(Date.parse(time)) : dayOf(time)
}

export function formatDay(file: DocumentSummary): string {
  const day = findDay(file)
  return day === undefined ? '' : shortDayAndYear(day)
}

export const formatTitle = ({ title, name }: DocumentSummary): string => title ?? name

export const explainState = ({ state }: DocumentSummary): string => (state === 'ready' ? '' : w.documents.states[state])

/** Names one of Tesseract's languages. A variant, such as `chi_sim`, also shows its code. */
export function nameLanguage(code: string): string {
  const base = /^([a-z]{3})(_|$)/.exec(code)?.[1]
  const name = base && new Intl.DisplayNames(locale.tag, { type: 'language', fallback: 'none' }).of(base)
  if (!name) return code
  return base === code ? name : `${name} (${code})`
}
