import type { coverage as en } from './en-coverage'
import { count, plural } from './format'

export const coverage: typeof en = {
  names: {
    'google.timeline': 'Google Zeitachse', 'google.activity': 'Google Meine Aktivitäten', 'google.account': 'Google-Konto', 'apple.notes': 'Apple Notizen',
    bank: 'Kontoauszüge', tracks: 'GPS-Tracks', csv: 'CSV-Dateien', meta: 'Chats aus Messenger und Instagram',
  },
  title: (old, all) => (old ? `*${count(old)}* von ${plural(all, 'Quelle', 'Quellen')} ${old === 1 ? 'braucht' : 'brauchen'} neue Daten.` : '*Keine Quelle* braucht neue Daten.'),
  empty: 'Es wurde noch nichts importiert.',
  states: { current: 'aktuell', occasional: 'ohne Erinnerung', ended: 'beendet' },
  needsData: 'Braucht neue Daten',
  last: (day) => `Letzter Eintrag am ${day}`,
  synced: (day) => `Zuletzt abgeglichen am ${day}`,
  undated: 'Einträge ohne Datum',
  wasDue: (day) => `Export fällig seit ${day}`,
  span: (days, first, last) => (days === 1 ? `Einträge am ${first}.` : `Einträge an ${count(days)} Tagen, vom ${first} bis ${last}.`),
  imported: (day) => `Zuletzt importiert am ${day}.`,
  due: (day) => `Nächster Export: ${day}.`,
  gapCount: (gaps) => plural(gaps, 'Lücke', 'Lücken'),
  gaps: 'Lücken',
  days: (n) => plural(n, 'Tag', 'Tage'),
  allGaps: (n) => `Alle ${count(n)} Lücken zeigen`,
  longestGaps: 'Nur die längsten zeigen',
  refresh: 'Aktualisieren',
  check: 'Öffnen',
  connect: 'Verbinden',
  interval: 'Neue Daten erwarten',
  within: (days) => (days ? `innerhalb von ${plural(days, 'Tag', 'Tagen')}` : 'nie'),
  end: 'Diese Quelle ist beendet',
  resume: 'Fortsetzen',
  ended: (name) => `${name}: beendet. Die Einträge bleiben.`,
  resumed: (name) => `${name}: Es werden wieder neue Daten erwartet.`,
  intervalSaved: 'Abstand gespeichert.',
  listed: (ended, interval) =>
    [ended === undefined ? '' : ended ? 'Quelle beendet' : 'Quelle fortgesetzt', interval === undefined ? '' : interval ? `Neue Daten innerhalb von ${plural(interval, 'Tag', 'Tagen')} erwartet` : 'Keine neuen Daten erwartet'].filter(Boolean).join(', '),
  reminders: 'Erinnerungen per E-Mail oder aufs Handy bekommen',
  link: 'Letzte Einträge und Lücken aller Quellen',
}
