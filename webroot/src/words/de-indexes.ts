import { bytes, count, decimal, plural } from './format'
import { purposes } from './de-index-purposes'
import type { indexes as english } from './en-indexes'

const indexCount = (n: number) => plural(n, 'Index', 'Indizes')
const problemCount = (n: number) => plural(n, 'Problem', 'Probleme')
const without = (extension: string) => `Die Erweiterung ${extension} steht dieser Datenbankrolle nicht zur Verfügung.`

export const indexes: typeof english = {
  title: 'Indizes',
  loading: 'Indizes werden geladen …',
  retrying: (why) => `${why} Der Abruf wird automatisch wiederholt.`,
  asOf: (time, why) => `Stand ${time}. ${why}`,
  problems: (n) => `*Indizes:* ${problemCount(n)}`,
  summary: (n, size) => `${indexCount(n)} belegen ${size}. Während einer Prüfung oder eines Neuaufbaus bleibt der Lake nutzbar.`,
  actions: { check: 'Alle prüfen', advise: 'Empfehlungen', rebuild: 'Neu aufbauen', add: 'Anlegen', drop: 'Entfernen' },
  dropTitle: 'Diesen Index entfernen?',
  dropText: (name) => `Abfragen, die ${name} nutzen, können langsamer werden. Es werden keine Daten gelöscht.`,

  running: { check: 'Wird geprüft …', advise: 'Wird analysiert …', rebuild: 'Wird neu aufgebaut …', add: 'Wird angelegt …', drop: 'Wird entfernt …' },
  phases: { 'building index': 'Aufbau', 'index validation': 'Validierung', waiting: 'wartet auf andere Transaktionen' },
  elsewhere: 'Ein anderer Prozess arbeitet gerade an den Indizes.',
  cancel: 'Abbrechen',
  cancelled: 'Der Auftrag wurde abgebrochen.',
  failed: 'Der Auftrag ist fehlgeschlagen.',
  checked: (n, problems) => `Die letzte Prüfung umfasste ${indexCount(n)} und fand ${problems ? problemCount(problems) : 'keine Probleme'}.`,
  advised: (n) => `Die letzte Analyse ergab ${n ? plural(n, 'Empfehlung', 'Empfehlungen') : 'keine Empfehlungen'}.`,
  finished: { rebuild: 'Neu aufgebaut.', add: 'Angelegt.', drop: 'Entfernt.' },

  findings: 'Befunde',
  severities: { problem: 'Reparatur nötig', advice: 'Empfehlung', note: 'Hinweis' },
  messages: {
    missing: () => 'Dieser benötigte Index fehlt.',
    invalid: () => 'PostgreSQL hat ihn als ungültig markiert und nutzt ihn nicht.',
    changed: () => 'Seine Definition weicht von der des Lakes ab.',
    leftover: () => 'Diese Kopie stammt von einem unterbrochenen Aufbau.',
    corrupt: () => 'Er ist beschädigt. Abfragen können fehlschlagen oder falsche Ergebnisse liefern.',
    data_damaged: () => 'Die gespeicherten Daten sind beschädigt. Prüfe den Datenträger und stelle eine Sicherung wieder her.',
    bloated: (f) => `Etwa ${bytes(f['wasted_bytes'] ?? 0)} von ${bytes(f['bytes'] ?? 0)} sind leer. Ein Neuaufbau gibt sie frei.`,
    unused: (f) => `In ${count(f['days'] ?? 0)} Tagen Statistik hat ihn keine Abfrage genutzt, obwohl seine Tabelle ${count(f['table_scans'] ?? 0)}-mal gelesen wurde. Er belegt ${bytes(f['bytes'] ?? 0)} und bremst das Schreiben. Entferne ihn, wenn er nicht neu ist.`,
    slow_lookup: (f) => `Ohne diesen optionalen Index las eine Abfrage ${count(f['rows'] ?? 0)} unnötige Zeilen und dauerte ${decimal((f['micros'] ?? 0) / 1000, 1)} ms.`,
    unverified: () => 'Er konnte nicht geprüft werden.',
    no_amcheck: () => `${without('amcheck')} B-Bäume wurden mit ihren Tabellen verglichen, ihre inneren Seiten aber nicht geprüft.`,
    no_pgstattuple: () => `${without('pgstattuple')} Der Leerraum ist daher geschätzt.`,
    no_statements: () => `${without('pg_stat_statements')} Langsame Anweisungen werden daher nicht aufgeführt.`,
    young_statistics: (f) => `PostgreSQL zählt die Zugriffe seit weniger als ${count(f['needed_days'] ?? 0)} Tagen. Das ist zu kurz, um einen Index ungenutzt zu nennen.`,
  },

  statements: 'Datenbankzeit',
  statementColumns: ['Anweisungen', 'Aufrufe', 'Mittel', 'Gesamt'],

  all: 'Alle Indizes',
  filter: 'Indizes filtern',
  noMatch: 'Kein Index passt zu diesem Filter.',
  order: 'Sortieren nach',
  byName: 'Name',
  columns: { name: 'Index', size: 'Größe', scans: 'Zugriffe', bloat: 'Leerraum', backlog: 'Rückstand', status: 'Zustand' },
  types: { btree: 'B-Baum', gist: 'R-Baum (GiST)', hash: 'Hash', map: 'Kartenindex', bitmap: 'Bitmaps', text: 'Volltext', vector: 'Vektoren' },
  roles: { optional: 'optionaler Index', custom: 'eigener Index' },
  statuses: { valid: 'Gültig', available: 'Nicht angelegt', building: 'Im Aufbau', inactive: 'Inaktiv', missing: 'Fehlt', invalid: 'Ungültig', changed: 'Verändert', leftover: 'Überrest', corrupt: 'Beschädigt' },
  since: (day) => `PostgreSQL zählt die Zugriffe seit dem ${day}. Leerraum ist der geschätzte Anteil ungenutzten Platzes. Rückstand ist die Zahl der noch nicht indizierten Datensätze.`,
  copy: 'Vorübergehende Kopie eines Index.',
  custom: 'Nicht vom Lake angelegt.',
  purposes,
}
