import { count } from './format'
import type { items as en } from './en-items'

export const items: typeof en = {
  hide: 'Ausblenden',
  hideHint: 'Auf allen Seiten und in der Suche ausblenden. In den Einstellungen wiederherstellbar.',
  hidden: 'Ausgeblendet. In den Einstellungen unter „Deine Daten“ wiederherstellbar.',
  undo: 'Rückgängig',
  delete: 'Löschen…',
  question: (title) => (title ? `„${title}“ endgültig löschen?` : 'Diesen Eintrag endgültig löschen?'),
  effect: 'Vorschaubilder und Sucheinträge werden ebenfalls gelöscht, und spätere Importe überspringen den Eintrag. Bestehende Sicherungen enthalten ihn weiterhin.',
  checking: 'Dateien mit diesem Eintrag werden gesucht…',
  several: {
    question: (n) => `${count(n)} Einträge endgültig löschen?`,
    effect: 'Vorschaubilder und Sucheinträge werden ebenfalls gelöscht, und spätere Importe überspringen die Einträge. Bestehende Sicherungen enthalten sie weiterhin.',
    checking: 'Dateien mit diesen Einträgen werden gesucht…',
  },
  contact: {
    question: (name) => (name ? `Kontaktkarte von „${name}“ endgültig löschen?` : 'Diese Kontaktkarte endgültig löschen?'),
    effect:
      'Nur die Kontaktkarte wird gelöscht, mit ihren anderen Versionen und deinen Verknüpfungen zu ihr. E-Mails, Chats, Termine und Fotos dieser Person bleiben, daher kann sie weiter unter Personen erscheinen. Spätere Importe überspringen die Karte. Bestehende Sicherungen enthalten sie weiterhin.',
  },
  conversation: {
    kind: 'Unterhaltung',
    hide: 'Unterhaltung ausblenden',
    hideHint: 'Alle Nachrichten und Anrufe dieser Unterhaltung ausblenden, mit ihren Bildern und Dateien.',
    delete: 'Unterhaltung löschen…',
    question: (title) => (title ? `Die Unterhaltung „${title}“ endgültig löschen?` : 'Diese Unterhaltung endgültig löschen?'),
    effect: 'Alle ihre Nachrichten und Anrufe werden gelöscht. Spätere Importe überspringen sie, auch neuere Nachrichten. Bestehende Sicherungen enthalten sie weiterhin.',
  },
  attachments: (n) => (n === 1 ? 'Auch den Anhang löschen' : `Auch die ${count(n)} Anhänge löschen`),
  along: (kinds) => `Ebenfalls gelöscht werden: ${kinds}.`,
  copy: {
    deleted: 'Diese identische Kopie wird ebenfalls gelöscht.',
    stays: 'Diese identische Kopie bleibt unter Dokumente.',
    staysAttached: (subject) => `Diese identische Kopie bleibt, bis ihre E-Mail${subject && ` „${subject}“`} gelöscht wird.`,
  },
  sharedAttachments: (n) =>
    n === 1 ? 'Ein Anhang bleibt, weil ein anderer Eintrag ihn verwendet oder er aus einer anderen Quelle stammen kann.' : `${count(n)} Anhänge bleiben, weil andere Einträge sie verwenden oder sie aus anderen Quellen stammen können.`,
  chatFiles: 'Auch ihre Bilder und Dateien entfernen, sofern sie nicht zusätzlich aus einer anderen Quelle importiert wurden',
  drop: 'Die hochgeladenen Dateien stattdessen entfernen. Ihre übrigen Datensätze, Fotos, Dokumente und E-Mails bleiben erhalten, können aber nicht mehr neu eingelesen werden.',
  confirm: 'Endgültig löschen',
  deleted: 'Endgültig gelöscht.',
  title: 'Ausgeblendet und gelöscht',
  none: 'Nichts ist ausgeblendet oder gelöscht.',
  trash: {
    title: 'Im Papierkorb ihrer Quellen',
    label: 'Im Papierkorb der Quelle',
    restore: 'Alle wiederherstellen',
  },
  isDeleted: 'Gelöscht',
  restore: 'Wiederherstellen',
  restored: 'Wiederhergestellt.',
  allow: 'Import erlauben',
  allowed: 'Importiere die Datei erneut, um den Eintrag wieder aufzunehmen.',
  more: (n) => `Mehr anzeigen (noch ${count(n)})`,
}
