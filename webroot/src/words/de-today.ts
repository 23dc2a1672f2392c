import type { daily as en } from './en-today'
import { count } from './format'

export const daily: typeof en = {
  yesterday: 'Gestern',
  nothing: 'Nichts aufgezeichnet',
  nothingYet: 'Noch nichts aufgezeichnet',
  notePrompt: 'Was ist heute passiert?',
  appointments: 'Nächste Termine',
  noAppointments: 'Es stehen keine Termine an.',
  connectCalendar: 'Kalender verbinden',
  all: 'Alle zeigen',
  birthdays: 'Geburtstage',
  memory: 'Erinnerung',
  moreMemories: 'Mehr Erinnerungen',
  oldData: 'Alte Daten',
  moreSources: (n) => `und ${count(n)} weitere`,
  allSources: 'Alle Quellen',
  goTo: 'Zu Heute',
  startPage: 'Startseite',
  automatic: 'Automatisch',
}
