import type { selection as en } from './en-selection'
import { count, plural } from './format'

const items = (n: number) => plural(n, 'Eintrag', 'Einträge')
const ofItems = (done: number, total: number) => `${count(done)} von ${plural(total, 'Eintrag', 'Einträgen')}`

export const selection: typeof en = {
  all: 'Alle Ergebnisse',
  ticked: (n) => `${count(n)} ausgewählt`,
  continue: 'Weiter…',
  person: 'Alles ausblenden, exportieren oder löschen…',
  instead: 'Auch die Einträge dieser Person ausblenden oder löschen…',
  counting: 'Wird gezählt…',
  title: (n) => (n ? `${items(n)} ausgewählt` : 'Nichts ist ausgewählt'),
  titleAbout: (n, name) => `${items(n)} mit ${name}`,
  includes: {
    partial: (n) => `${count(n)} davon ${n === 1 ? 'enthält' : 'enthalten'} nur einige der Wörter oder eine ähnliche Schreibweise.`,
    meaning: (n) => `${count(n)} davon ${n === 1 ? 'hat' : 'haben'} nur eine ähnliche Bedeutung.`,
    notices: (n) => `Darunter ${n === 1 ? 'ist' : 'sind'} ${plural(n, 'Hinweis', 'Hinweise')} aus Chats, von denen sonst nichts bliebe.`,
    attachments: (n) => `${count(n)} davon ${n === 1 ? 'ist ein Anhang' : 'sind Anhänge'} der ausgewählten Nachrichten und Notizen.`,
    emailFiles: (n) => `Die E-Mails enthalten ${plural(n, 'angehängte Datei', 'angehängte Dateien')}. Eine Datei ist Teil ihrer E-Mail und kann nicht ohne sie bleiben.`,
    bookings: (n) => `${count(n)} davon ${n === 1 ? 'ist eine Buchung oder Bestellung' : 'sind Buchungen und Bestellungen'} aus den ausgewählten E-Mails.`,
    copies: (n) => `${count(n)} davon ${n === 1 ? 'ist eine Kopie eines ausgewählten Eintrags' : 'sind Kopien ausgewählter Einträge'}.`,
    hidden: (n) => `${count(n)} davon ${n === 1 ? 'ist' : 'sind'} bereits ausgeblendet.`,
  },
  withShared: (n) => `${items(n)} mit weiteren Personen einschließen`,
  withPartial: 'Alle Ergebnisse mit nur einigen der Wörter einschließen',
  offers: {
    title: 'Auch auswählen, was diese Person betreffen kann',
    alias: (n, name) => `${items(n)} mit „${name}“`,
    mentions: (n) => plural(n, 'Eintrag, der den vollen Namen nennt', 'Einträge, die den vollen Namen nennen'),
    firstName: (n, name) => plural(n, `Eintrag, der nur „${name}“ nennt`, `Einträge, die nur „${name}“ nennen`),
  },
  stays: {
    title: 'Was bleibt',
    messages: (n, conversations) => `${plural(n, 'andere Nachricht', 'andere Nachrichten')} in ${plural(conversations, 'Unterhaltung', 'Unterhaltungen')}`,
    shared: (n) => `${items(n)} mit weiteren Personen`,
    partial: (n) => `${plural(n, 'Ergebnis', 'Ergebnisse')} mit nur einigen der Wörter oder ähnlicher Schreibweise`,
    meaning: (n) => `${plural(n, 'Ergebnis', 'Ergebnisse')} mit nur ähnlicher Bedeutung. Wähle solche Ergebnisse einzeln aus.`,
    attachments: (n) => plural(n, 'Anhang, den andere Einträge verwenden oder der aus einer anderen Quelle stammen kann', 'Anhänge, die andere Einträge verwenden oder die aus anderen Quellen stammen können'),
    derived: (n) => `${plural(n, 'Ort, Reise oder Notiz', 'Orte, Reisen und Notizen')} der Zeitleiste`,
  },
  indexing: 'Deine Daten werden noch indexiert, daher können Einträge fehlen. Warte, bis das abgeschlossen ist, oder suche nach anderen Arten.',
  filesUnknown: 'Aufbewahrte Uploads können die gelöschten Einträge noch enthalten. Sie konnten nicht aufgelistet werden.',
  export: 'Exportieren…',
  originalsText: 'Die Dateien der ausgewählten Fotos, Videos, Dokumente, E-Mails und Anhänge. Passwörter darin sind nicht maskiert.',
  back: 'Zurück',
  question: (n) => `${items(n)} endgültig löschen?`,
  links: 'Deine Verknüpfungen mit dieser Person werden ebenfalls gelöscht.',
  verbs: { hide: 'Ausgeblendet', delete: 'Gelöscht', restore: 'Wiederhergestellt' },
  progress: {
    running: (verb, done, total) => `${verb}: bisher ${ofItems(done, total)}`,
    done: (verb, _done, total) => `${items(total)} ${verb.toLowerCase()}.`,
    stopped: (verb, done, total) => `Angehalten. ${verb}: ${ofItems(done, total)}.`,
    failed: (verb, done, total) => `${verb}: ${ofItems(done, total)}.`,
  },
  missing: (n) => `${count(n)} davon ${n === 1 ? 'war' : 'waren'} nicht mehr im Lake.`,
  continues: 'Das läuft weiter, wenn du die Seite schließt. Du findest es in den Einstellungen unter „Deine Daten“.',
  stop: 'Anhalten',
  listTitle: 'Auswahlen',
}
