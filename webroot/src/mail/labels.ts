import type { LabelCount, LabelRole } from '../api/mail'
import { w } from '../words'

/** Labels under one heading, which Gmail's folders do not have. */
export interface LabelGroup {
  title: string
  labels: (LabelCount & { name: string })[]
}

const FOLDERS = ['inbox', 'starred', 'important', 'sent', 'drafts', 'chat', 'spam', 'trash'] as const

/** Gmail's folders in its order, the user's labels, and the categories. States such as "Opened" are left out. */
export function groupLabels(counts: LabelCount[]): LabelGroup[] {
  const named = (role: LabelRole, name: (label: string) => string) => counts.filter((one) => one.role === role).map((one) => ({ ...one, name: name(one.label) }))
  return [
    { title: '', labels: FOLDERS.flatMap((role) => named(role, () => w.mail.folders[role])) },
    { title: w.mail.ownLabels, labels: named('own', (label) => label) },
    { title: w.mail.categories, labels: named('category', (label) => label.replace(/^[^ _]+[ _]/, '')) },
  ]
}
