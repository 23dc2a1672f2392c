import type { quotes as en } from './en-quotes'

export const quotes: typeof en = {
  title: 'Textstellen',
  failed: 'Deine Texte konnten nicht nach Textstellen durchsucht werden.',
  hint: 'Aus deinen Texten zitiert, weil sie zur Frage passen. Sie müssen sie nicht beantworten.',
}
