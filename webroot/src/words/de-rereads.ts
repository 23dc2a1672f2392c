import type { rereads as english } from './en-rereads'
import { count, plural } from './format'

export const rereads: typeof english = {
  title: 'Frühere Importe werden aktualisiert',
  paused: 'Die Aktualisierung früherer Importe ist angehalten',
  progress: (done, total) => `${count(done)} von ${plural(total, 'Import', 'Importen')} mit dieser Version neu eingelesen. Deine Änderungen bleiben erhalten, und du kannst den Lake weiter nutzen.`,
  repairing: 'Strengere Regeln für Geheimnisse und Löschungen werden angewendet. API-Schlüssel und Assistenten warten so lange.',
  needsYou: 'Einige Importe sind nicht aktuell',
  andMore: (n) => ` und ${count(n)} weitere`,
  awaited: (paths) => `Unter ${paths} fehlen Dateien. Schließe das Laufwerk an, dann macht der Lake von selbst weiter, oder importiere sie erneut.`,
  gone: (names) => `Der Lake hat keine Kopie von ${names}, die er neu einlesen könnte. Die Datensätze bleiben unverändert, bis du die Daten erneut importierst.`,
  unconfirmed: (n) => `Diese Version findet in ${plural(n, 'Import', 'Importen')} weniger Datensätze. Das frühere Ergebnis wurde daher beibehalten.`,
  review: 'Prüfen',
  offered: (n) => `${plural(n, 'Import lässt', 'Importe lassen')} sich neu einlesen, aber nicht automatisch.`,
  dismiss: 'Ausblenden',
  automatic: 'Der Lake hat diese Dateien nach einem Update von selbst neu eingelesen.',
}
