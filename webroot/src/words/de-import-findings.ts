import type { importFindings as english } from './en-import-findings'
import { bytes, count } from './format'

const ELEMENTS: Record<string, string> = { points: 'Punkte', visits: 'Besuche', areas: 'Gebiete', trips: 'Reisen' }
const translate = (element: string): string => ELEMENTS[element] ?? element

export const importFindings: typeof english = {
  title: 'Die meisten dieser Daten wurden nicht erkannt.',
  state: 'Größtenteils nicht erkannt',
  found: (found) => `Der Import hat ${found} gefunden.`,
  countsDiffer: 'Das Archiv nennt andere Zahlen.',
  notUnderstood: (archive) => `Die meisten Daten in ${archive} haben unbekannte Formate.`,
  explain: (size, all) =>
    `${bytes(size)} von ${bytes(all)} strukturierter Daten lassen sich nur als einfache Dokumente speichern. Bewahre die Originaldateien auf, damit eine spätere Version sie neu einlesen kann. Die größten sind:`,
  differs: (element, declared, found) => `${translate(element)}: Das Archiv nennt ${count(declared)}, seine Dateien enthalten aber ${count(found)}.`,
  matches: (counts) => `Diese Zahlen stimmen mit denen des Archivs überein: ${counts.map((c) => `${translate(c.element)} ${count(c.found)}`).join(', ')}.`,
}
