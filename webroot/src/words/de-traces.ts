import { plural } from './format'
import type { traces as english } from './en-traces'

export const traces: typeof english = {
  title: 'Traces',
  loading: 'Traces werden geladen …',
  off: 'Tracing ist ausgeschaltet. Setze lake.traces auf true und starte den Lake neu, um es einzuschalten.',
  lead: (slow) => `Die letzten Anfragen, die fehlgeschlagen sind oder mindestens ${slow} gedauert haben, und die letzten Importe. Sie bleiben bis zum Neustart dieses Servers erhalten.`,
  show: 'Anzeigen',
  all: 'Alle',
  reasons: { slow: 'Langsam', failed: 'Fehler', import: 'Import' },
  none: 'Bisher wurde nichts aufgezeichnet.',
  unavailable: 'Dieser Trace ist nicht verfügbar',
  spans: 'Schritte',
  startsAfter: (time) => `Beginnt nach ${time}`,
  notEnded: 'offen',
  omitted: (n) => `Nicht angezeigt: ${plural(n, 'späterer Schritt', 'spätere Schritte')}. Der OTLP-Export enthält alle Schritte.`,
  logs: 'Protokolleinträge dieses Traces',
}
