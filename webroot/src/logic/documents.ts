import type { DocumentSummary } from '../api/documents'
import { w } from '../words'
import { shortDayAndYear, today } from '../words/format'
import { locale } from '../words/locale'

/** Whether an email's attachment is a document. The SQL function `document_type` has the same rule. */
export const isDocument = ({ name, type }: { name: string; type: string }): boolean =>
  /\.(pdf|(doc|xls|pp[st])[xm]?|od[tsp]|[ct]sv|rtf|epub|txt|md)$/i.test(name) ||
  /^application\/pdf$|spreadsheet|presentation|wordprocessing|opendocument|ms-excel|ms-powerpoint|msword|\/rtf|\/epub/.test(type) ||
  (/^text\/(plain|csv)$/.test(type) && !/\.(js|css|asc|sig)$/i.test(name))

export const formatDay = ({ time }: DocumentSummary): string => (time ? shortDayAndYear(today(Date.parse(time))) : '')

export const explainState = ({ state }: DocumentSummary): string => (state === 'ready' ? '' : w.documents.states[state])

/** Names one of Tesseract's languages. A variant, such as `chi_sim`, also shows its code. */
export function nameLanguage(code: string): string {
  const base = /^([a-z]{3})(_|$)/.exec(code)?.[1]
  const name = base && new Intl.DisplayNames(locale.tag, { type: 'language', fallback: 'none' }).of(base)
  if (!name) return code
  return base === code ? name : `${name} (${code})`
}
