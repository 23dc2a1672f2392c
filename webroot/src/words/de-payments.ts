import type { paymentGuides as englishGuides, payments as english } from './en-payments'
import { count, plural } from './format'

export const payments: typeof english = {
  count: (booked, pending) => `${plural(booked + pending, 'Zahlung', 'Zahlungen')}${pending ? `, davon ${count(pending)} vorgemerkt` : ''}`,
  search: 'Name, Zweck oder Betrag suchen',
  account: 'Konto',
  allAccounts: 'Alle Konten',
  totals: 'Summen nach Monat',
  month: 'Monat',
  allMonths: 'Alle Monate',
  moneyIn: 'Eingang',
  moneyOut: 'Ausgang',
  net: 'Differenz',
  pending: 'vorgemerkt',
  notAdded: 'Vorgemerkte Zahlungen werden nicht addiert.',
  transfers: 'Währungen werden nicht umgerechnet. Umbuchungen zwischen deinen Konten zählen auf beiden Seiten.',
  bookedOn: 'Gebucht am',
  original: 'Originalbetrag',
  method: 'Zahlungsart',
  methods: { card: 'Karte', cash: 'Bargeld', transfer: 'Überweisung', debit: 'Lastschrift', fee: 'Gebühr' },
  more: 'Frühere Zahlungen anzeigen',
  noMatch: 'Keine Zahlung passt zu diesen Filtern.',
  none: 'Es gibt noch keine Zahlungen.',
  howTo: 'Lade deine Umsätze bei deiner Bank, PayPal oder Revolut herunter und importiere die Datei. Gelesen werden OFX, CAMT, MT940, QIF, CSV und Excel, aber keine Kontoauszüge als PDF.',
  import: 'Kontoauszug importieren',
  tags: { transfer: 'Umbuchung', refund: 'Erstattung' },
  bookings: 'Buchungen',
  nextBooking: 'Nächste Buchung',
  spending: {
    title: 'Ausgaben',
    count: (n) => `${plural(n, 'Zahlung', 'Zahlungen')}, abzüglich Erstattungen und ohne Umbuchungen.`,
    withoutPlace: (n) => `${plural(n, 'Zahlung', 'Zahlungen')} dieser Tage ${n === 1 ? 'hat keinen Ort und zählt' : 'haben keinen Ort und zählen'} nicht mit.`,
    all: 'Alle Zahlungen',
  },
  links: {
    role: 'Zählt als',
    roles: { expense: 'Ausgabe', income: 'Einnahme', transfer: 'Umbuchung', refund: 'Erstattung' },
    transferElsewhere: 'Umbuchung ohne Gegenbuchung',
    otherHalf: 'Gegenbuchung',
    refunded: 'Erstattung für',
    net: 'Nach Erstattungen',
    place: 'Ort',
    receipt: 'Beleg',
    none: { place: 'Kein Ort', receipt: 'Kein Beleg' },
    correct: 'Korrigieren',
    indexing: 'Einige E-Mail-Anhänge werden noch gelesen, daher kann sich der Beleg ändern.',
    corrected: 'Du hast diese Zahlung korrigiert.',
    saved: 'Zahlung korrigiert',
    listed: {
      'link-payment': { transfer: 'Zahlung als Umbuchung markiert', refund: 'Zahlung als Erstattung markiert', receipt: 'Beleg mit einer Zahlung verknüpft', place: 'Ort einer Zahlung festgelegt' },
      'unlink-payment': { transfer: 'Zahlung zählt nicht als Umbuchung', refund: 'Zahlung zählt nicht als Erstattung', receipt: 'Beleg einer Zahlung entfernt', place: 'Ort einer Zahlung entfernt' },
    },
  },
}

export const paymentGuides: typeof englishGuides = {
  bank: {
    name: 'Kontoauszüge und Kartenabrechnungen',
    steps: [
      'Öffne im Online-Banking die Umsätze eines Kontos und wähle den längsten Zeitraum.',
      'Suche nach *Export* oder *Download*. Wähle *CAMT*, *OFX* oder *MT940*, wenn deine Bank es anbietet, und sonst *CSV*, Excel oder QIF.',
      'Ziehe die Datei hierher. Wenn ihre Spalten unklar sind, wirst du gebeten, sie zu bestätigen.',
    ],
    about: 'Sofort verfügbar. Viele Banken bieten nur die letzten Monate an, exportiere also regelmäßig. Überlappende Exporte erzeugen keine Duplikate. Kontonummern werden in den importierten Daten maskiert, aber nicht in der Originaldatei.',
  },
  paypal: {
    name: 'PayPal',
    steps: ['Öffne auf paypal.com die *Aktivitäten* und klicke auf das Download-Symbol.', 'Wähle einen Zeitraum und das Format *CSV*, und erstelle den Bericht.', 'Lade den Bericht herunter, sobald er bereit ist, und ziehe ihn hierher.'],
    about: 'Dauert meist wenige Minuten. Beträge werden nach Abzug der Gebühren importiert.',
  },
  revolut: {
    name: 'Revolut',
    steps: ['Öffne in der App ein Konto und wähle Mehr › *Kontoauszug*.', 'Wähle *Excel* oder *CSV* statt PDF, und den Zeitraum.', 'Wiederhole das für jede Währung und ziehe die Dateien hierher.'],
    about: 'Sofort verfügbar. Abgelehnte und stornierte Zahlungen werden ausgelassen.',
  },
}
