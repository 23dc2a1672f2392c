import type { importFindings as english } from './en-import-findings'
import { bytes, count, plural } from './format'

const ELEMENTS: Record<string, string> = { points: 'Punkte', visits: 'Besuche', areas: 'Gebiete', trips: 'Reisen' }
const translate = (element: string): string => ELEMENTS[element] ?? element
const needed = (names: string, n: number): string => `${names} ${n === 1 ? 'wird' : 'werden'} noch gebraucht`
const files = (n: number): string => (n === 1 ? 'die Datei' : 'die Dateien')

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
  inputs: {
    kept: (names, n) => `Der Lake hat eine eigene Kopie von ${names}. Du kannst ${n === 1 ? 'den Download' : 'die Downloads'} jetzt löschen.`,
    copying: (names, n) => `${needed(names, n)}, bis der Lake ${files(n)} kopiert hat.`,
    declined: (names, n) => `${needed(names, n)}, weil du keine Kopie behalten wolltest.`,
    'no-space': (names, n) => `${needed(names, n)}, weil auf der Festplatte oder im Kontingent kein Platz für eine Kopie ist. Der Lake kopiert ${files(n)}, sobald Platz ist.`,
    missing: (names, n) => `Der Lake konnte ${names} zum Kopieren nicht finden oder lesen. Importiere ${files(n)} erneut.`,
    changed: (names, n) => `${names} ${n === 1 ? 'wurde' : 'wurden'} nach dem Import geändert, daher hat der Lake keine Kopie. Importiere ${files(n)} erneut, um eine zu behalten.`,
    folder: (names, n) => `${needed(names, n)}, weil Ordner nicht kopiert werden. Sicherungen enthalten die Fotos, Videos und E-Mails darin und die Dokumente, die sich hier öffnen lassen, aber keine anderen Dateien.`,
  },
  noCopies: 'Von seinen Dateien werden keine Kopien behalten.',
  statement: {
    ask: (file) => `Ist ${file} ein Kontoauszug?`,
    change: 'Spalten und Optionen ändern',
    explain: 'Prüfe, was die Spalten bedeuten. Spätere Dateien mit derselben Kopfzeile werden genauso gelesen.',
    unused: 'Nicht verwendet',
    roles: {
      booked: 'Buchungstag', paid: 'Tag der Zahlung', time: 'Uhrzeit', zone: 'Zeitzone', amount: 'Betrag, Ausgaben negativ', debit: 'Ausgang', credit: 'Eingang',
      sign: 'Soll oder Haben', fee: 'Gebühr', currency: 'Währung', counterparty: 'Empfänger oder Gegenseite', payer: 'Auftraggeber', text: 'Verwendungszweck', type: 'Umsatzart', status: 'Gebucht oder vorgemerkt',
      id: 'Eindeutige ID', account: 'Dein Konto', balance: 'Kontostand', 'original-amount': 'Originalbetrag', 'original-currency': 'Originalwährung',
    },
    incomplete: 'Wähle eine Spalte für den Buchungstag und eine für den Betrag oder den Ausgang.',
    preview: 'Die ersten Zeilen würden so gelesen:',
    result: (payments, rejected) => `Die Datei enthält ${plural(payments, 'Zahlung', 'Zahlungen')}.${rejected ? ` Abgelehnt würde: ${plural(rejected, 'Zeile', 'Zeilen')}.` : ''}`,
    confirm: 'Als Zahlungen importieren',
  },
}
