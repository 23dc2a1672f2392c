import type { bookingGuides as englishGuides, bookings as english } from './en-bookings'

export const bookings: typeof english = {
  types: { flight: 'Flug', train: 'Zug', bus: 'Bus', lodging: 'Unterkunft', event: 'Veranstaltung', restaurant: 'Restaurantbesuch', car: 'Mietwagen' },
}

export const bookingGuides: typeof englishGuides = {
  amazon: {
    name: 'Amazon-Bestellungen',
    steps: [
      'Öffne bei Amazon *Mein Konto* › *Deine Daten anfordern*.',
      'Wähle *Meine Bestellungen*, sende die Anfrage ab und bestätige sie in der E-Mail von Amazon.',
      'Wenn eine zweite E-Mail kommt, lade die ZIP-Datei herunter und lege sie hier ab.',
    ],
    about: 'Dauert Stunden bis mehrere Tage. Stornierte Artikel, Adressen und Zahlungsarten werden nicht in die Bestellungen übernommen. Die anderen Tabellen des Exports bleiben als Dokumente erhalten.',
  },
  wallet: {
    name: 'Buchungen und Wallet-Pässe',
    steps: ['Importiere deine E-Mails. Buchungen und Bestellungen werden aus denen gelesen, die Markup oder einen Pass im Anhang haben.', 'Kam ein Pass nicht per E-Mail, lege seine *.pkpass*-Datei hier ab.'],
    about: 'Viele Absender verwenden kein Markup; ihre E-Mails ergeben keine Buchung. Barcodes und Links zum Verwalten einer Buchung werden nicht mit ihr gespeichert.',
  },
}
