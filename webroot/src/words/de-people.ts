import { count } from './format'
import type { people as en } from './en-people'

export const people: typeof en = {
  empty: 'Noch keine Kontakte',
  emptyText: 'Importiere eine vCard- oder CSV-Datei aus deinem Adressbuch, um E-Mails, Chats und Termine jeder Person zu sehen.',
  search: 'Kontakte durchsuchen',
  contacts: (n: number) => `${count(n)} ${n === 1 ? 'Kontakt' : 'Kontakte'}`,
  noMatch: 'Kein Kontakt passt zu deiner Suche.',
  more: 'Weitere Kontakte anzeigen',
  frequent: 'Häufig, aber nicht in deinen Kontakten',
  all: 'Kontakte',
  back: 'Alle Personen',
  open: 'Kontakt öffnen',
  unnamed: 'Ohne Namen',
  alsoKnownAs: 'Auch gespeichert als',
  noContact: 'Diese Adresse ist nicht in deinen Kontakten.',
  details: 'Kontaktdaten',
  earlierDetails: 'Frühere Kontaktdaten',
  noMail: 'Keine E-Mails mit dieser Person.',
  noAddress: 'Dieser Kontakt hat keine E-Mail-Adresse, daher lassen sich keine E-Mails oder Termine zuordnen.',
  appointments: 'Gemeinsame Termine',
  noAppointments: 'Keine Termine mit dieser Person.',
  moreAppointments: 'Frühere Termine anzeigen',
  untitled: 'Termin ohne Titel',
  repeats: 'Wiederholt sich',
  cancelled: 'Abgesagt',
}
