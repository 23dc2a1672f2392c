import type { periods as english } from './en-periods'
import { plural } from './format'

export const periods: typeof english = {
  today: 'Heute',
  previousYear: 'Vorheriges Jahr',
  nextYear: 'Nächstes Jahr',
  documents: (n) => plural(n, 'Dokument', 'Dokumente'),
  moreDocuments: 'Weitere Dokumente anzeigen',
  withNote: 'Ein Tag mit Notiz',
  people: 'Wer dabei war',
  peopleSource: 'Aus den in Fotos markierten Personen und den Teilnehmenden vergangener Termine.',
  morePeople: (n) => `und ${plural(n, 'weitere Person', 'weitere')}`,
  stepsPerDay: 'Schritte pro Tag',
  sleepPerNight: 'Schlaf pro Nacht',
  overDays: (n) => `Durchschnitt aus ${plural(n, 'Tag', 'Tagen')}`,
  overNights: (n) => `Durchschnitt aus ${plural(n, 'Nacht', 'Nächten')}`,
  workouts: 'Trainings',
  ahead: 'Demnächst',
  nothingAhead: 'Keine Termine in den nächsten zwölf Monaten.',
  past: 'Früher',
  done: 'Erledigt',
  notDone: 'Offen',
  allDay: 'Ganztägig',
}
