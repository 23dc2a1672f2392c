import { conditions } from './de-answer-conditions'
import { nouns, placeKinds, quantities } from './de-answer-nouns'
import { relations } from './de-answer-relations'
import { sentences } from './de-answer-sentences'
import type { answers as english } from './en-answers'
import { count, plural } from './format'

export const answers: typeof english = {
  nouns, quantities, placeKinds, conditions, relations, sentences,

  title: 'Antwort',
  understood: 'Verstanden als:',
  anchor: 'Bezogen auf:',
  operations: { at: 'Aufenthaltsort', first: 'Zuerst', last: 'Zuletzt', count: 'Anzahl', total: 'Summe', average: 'Durchschnitt', largest: 'Höchstwert', rank: 'Rangliste', list: 'Liste', smallest: 'Tiefstwert', compare: 'Vergleich', next: 'Als Nächstes' },
  measures: { count: 'Anzahl', distance: 'Strecke', duration: 'Dauer', days: 'Tage', nights: 'Nächte', value: 'Wert', heart_rate: 'Herzfrequenz', energy: 'Energie', elevation: 'Anstieg', amount: 'Betrag' },
  directions: { sent: 'ausgehend', received: 'eingehend' },
  sources: { moves: 'aus der Zeitleiste', workouts: 'aus Trainings' },
  groupedBy: (noun) => `nach ${noun}`,
  versus: 'vs.',
  allTime: 'Gesamter Zeitraum',
  evidence: 'Aus deinen Daten:',
  daysWithoutData: (n) => `Für ${n === 1 ? 'einen Tag' : `${count(n)} Tage`} gibt es keine Daten.`,
  recordsWithoutValue: (n) => (n === 1 ? 'Ein Eintrag hat dafür keinen Wert und zählt nicht mit.' : `${count(n)} Einträge haben dafür keinen Wert und zählen nicht mit.`),
  ties: (n, noun) => `Gleichauf ${n === 1 ? 'liegt' : 'liegen'} noch ${count(n)} ${noun}.`,
  money: {
    sources: { payments: 'deinen Zahlungen', bookings: 'deinen Buchungen', orders: 'deinen Bestellungen', texts: 'den Gesamtbeträgen in deinen E-Mails und Dokumenten' },
    basedOn: (sources) => `Die Antwort beruht auf ${sources}.`,
    withoutPlace: (n) => (n === 1 ? 'Eine Zahlung hat keinen Ort und zählt nicht mit.' : `${count(n)} Zahlungen haben keinen Ort und zählen nicht mit.`),
    byCurrency: 'Währungen werden nicht umgerechnet, daher hat jede ihr eigenes Ergebnis.',
  },
  partlyFromPhotos: 'teilweise laut Fotos',
  photoDays: (n) => `Für ${n === 1 ? 'einen Tag' : `${count(n)} Tage`} ist dein Aufenthaltsort nur aus Fotos bekannt.`,
  dataFrom: (day) => `Die Daten beginnen am ${day}.`,
  dataTo: (day) => `Die Daten enden am ${day}.`,
  reasons: {
    ambiguous: 'Wen oder was meinst du?', 'no-data': 'Dazu gibt es für diesen Zeitraum keine Daten.', 'no-match': 'Keiner deiner Einträge passt dazu.',
    'no-anchor': 'Eine solche Reise, ein solcher Termin oder anderer Eintrag wurde nicht gefunden. Der Zeitraum der Frage ist deshalb unbekannt.',
    indexing: 'Deine Daten werden noch indexiert. Die Antwort erscheint dann hier.', late: 'Die Antwort wird berechnet …',
  },
  failed: 'Das konnte nicht als Frage beantwortet werden.',
  scansPending: 'Die Texterkennung liest noch gescannte Dokumente, daher kann sich das ändern.',
  suggestionsFailed: 'Es konnten keine Fragen vorgeschlagen werden.',
  birthdaysFromCards: 'Geburtstage stammen aus den Kontaktkarten.',
  photoContent: {
    condition: (subject) => `zum Motiv „${subject}“`,
    about: (n) => `etwa ${plural(n, 'Foto', 'Fotos')}`,
    some: (amount, n, conditions, subject) => `${amount} ${conditions} ${n === 1 ? 'scheint' : 'scheinen'} „${subject}“ zu zeigen.`,
    noneFound: 'keines gefunden',
    none: (result, conditions, subject) => `${result}: Kein Foto ${conditions} scheint „${subject}“ zu zeigen.`,
    link: 'Diese Fotos anzeigen',
  },
  setBirthday: 'Eigenen Geburtstag eintragen',
  readAs: 'Gelesen als:',
  unknownWords(words) {
    const list = new Intl.ListFormat('de').format(words.map((word) => `„${word}“`))
    return `${words.length === 1 ? `Das Wort ${list} wurde` : `Die Wörter ${list} wurden`} in dieser Frage nicht verstanden.`
  },
  unknownForm: 'Die Frage lässt sich in dieser Form nicht beantworten.',
  askInstead: 'Du könntest fragen:',
  showAll: (n) => `Alle ${count(n)} anzeigen`,
  csv: 'CSV herunterladen',
  suggestions: 'Fragen',
  countriesRule: 'Ein Tag zählt für jedes Land, in dem du dich aufgehalten hast. Ein Reisetag kann also doppelt zählen.',
  customPeriod: 'Eigener Zeitraum',
  sport: 'Sportart',
  allSports: 'Alle Sportarten',
  sports: { run: 'Laufen', ride: 'Radfahren', walk: 'Gehen', swim: 'Schwimmen', ski: 'Skifahren', row: 'Rudern', other: 'Sonstiges', hike: 'Wandern', yoga: 'Yoga', strength: 'Krafttraining' },
  longestBy: { distance: 'Längste Strecke', duration: 'Längste Dauer' },
  personalRecords: 'Persönliche Rekorde aller Jahre',
}
