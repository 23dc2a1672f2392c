import type { rereads as english } from './en-rereads'
import { count, plural } from './format'

export const rereads: typeof english = {
  title: 'Frühere Importe werden aktualisiert',
  paused: 'Die Aktualisierung früherer Importe ist angehalten',
  progress: (done, total) => `${count(done)} von ${plural(total, 'Import', 'Importen')} mit dieser Version neu eingelesen. Deine Änderungen bleiben erhalten, und du kannst den Lake weiter nutzen.`,
  repairing: 'Strengere Regeln für Geheimnisse und Löschungen werden angewendet. API-Schlüssel und Assistenten warten so lange.',
  needsYou: 'Einige Importe sind nicht aktuell',
  missing: (names, more) =>
    `Der Lake findet ${names.join(', ')}${more ? ` und ${plural(more, 'weitere Datei', 'weitere Dateien')}` : ''} nicht. Schließe das Laufwerk an, dann macht er von selbst weiter, oder importiere ${names.length + more === 1 ? 'die Datei' : 'die Dateien'} erneut.`,
  unconfirmed: (n) => `Diese Version findet in ${plural(n, 'Import', 'Importen')} weniger Datensätze. Das frühere Ergebnis wurde daher beibehalten.`,
  review: 'Prüfen',
  offered: (n) => `${plural(n, 'Import lässt', 'Importe lassen')} sich neu einlesen, aber nicht automatisch, etwa weil der Import abgebrochen wurde oder die Dateien verändert sind.`,
  dismiss: 'Ausblenden',
  automatic: 'Der Lake hat diese Dateien nach einem Update von selbst neu eingelesen.',
}
