import type { Topic } from './answer-phrases'
import type * as english from './en-answer-nouns'

/** `ending` is that of an adjective before the singular, which shows its gender. */
export const TOPICS: Record<Topic, [one: string, many: string, ending: 'er' | 'e' | 'es', countVerb: string, distanceVerb?: string]> = {
  visits: ['Besuch', 'Besuche', 'er', 'gemacht'], trips: ['Reise', 'Reisen', 'e', 'gemacht'], moves: ['Weg', 'Wege', 'er', 'zurückgelegt'],
  walk: ['Fußweg', 'Fußwege', 'er', 'zurückgelegt', 'zu Fuß gegangen'], run: ['Lauf', 'Läufe', 'er', 'absolviert', 'gelaufen'], cycle: ['Radfahrt', 'Radfahrten', 'e', 'gemacht', 'Rad gefahren'],
  car: ['Autofahrt', 'Autofahrten', 'e', 'gemacht', 'Auto gefahren'], bus: ['Busfahrt', 'Busfahrten', 'e', 'gemacht', 'Bus gefahren'], train: ['Zugfahrt', 'Zugfahrten', 'e', 'gemacht', 'Zug gefahren'],
  ferry: ['Fährfahrt', 'Fährfahrten', 'e', 'gemacht', 'mit der Fähre gefahren'], plane: ['Flug', 'Flüge', 'er', 'gemacht', 'geflogen'],
  contact: ['Kontakt', 'Nachrichten und Anrufe', 'er', 'gehabt'], email: ['E-Mail', 'E-Mails', 'e', 'ausgetauscht'], chat: ['Chatnachricht', 'Chatnachrichten', 'e', 'ausgetauscht'],
  call: ['Anruf', 'Anrufe', 'er', 'gehabt'], written: ['Nachricht', 'Nachrichten', 'e', 'ausgetauscht'],
  workouts: ['Training', 'Trainings', 'es', 'absolviert'], ride: ['Radfahrt', 'Radfahrten', 'e', 'gemacht', 'Rad gefahren'], swim: ['Schwimmtraining', 'Schwimmtrainings', 'es', 'absolviert', 'geschwommen'],
  ski: ['Skitraining', 'Skitrainings', 'es', 'absolviert', 'Ski gefahren'], row: ['Rudertraining', 'Rudertrainings', 'es', 'absolviert', 'gerudert'], other: ['Training (Sonstiges)', 'Trainings (Sonstiges)', 'es', 'absolviert'],
  hike: ['Wanderung', 'Wanderungen', 'e', 'gemacht', 'gewandert'], yoga: ['Yoga-Einheit', 'Yoga-Einheiten', 'e', 'absolviert'], strength: ['Krafttraining', 'Krafttrainings', 'es', 'absolviert'],
  steps: ['Schritt', 'Schritte', 'er', 'gemacht'], sleep: ['Schlafzeit', 'Schlafzeiten', 'e', 'aufgezeichnet'], plays: ['Wiedergabe', 'Wiedergaben', 'e', 'gehabt'], photos: ['Foto oder Video', 'Fotos und Videos', 'es', 'aufgenommen'],
  watches: ['Videowiedergabe', 'Videowiedergaben', 'e', 'gehabt'], events: ['Termin', 'Termine', 'er', 'gehabt'], posts: ['Beitrag', 'Beiträge', 'er', 'veröffentlicht'],
  searches: ['Suche', 'Suchen', 'e', 'durchgeführt'], pages: ['Webseite', 'Webseiten', 'e', 'besucht'], notes: ['Notiz', 'Notizen', 'e', 'geschrieben'],
  health: ['Messwert', 'Messwerte', 'er', 'aufgezeichnet'], homes: ['Wohnsitz', 'Wohnsitze', 'er', 'gehabt'], encounters: ['Begegnung', 'Begegnungen', 'e', 'gehabt'],
  birthdays: ['Geburtstag', 'Geburtstage', 'er', 'gehabt'], film: ['Film', 'Filme', 'er', 'gesehen'], episode: ['Folge', 'Folgen', 'e', 'gesehen'], floors: ['Etage', 'Etagen', 'e', 'erklommen'],
  spending: ['Zahlung', 'Zahlungen', 'e', 'getätigt'], purchases: ['Kauf', 'Käufe', 'er', 'getätigt'], purchase_order: ['Bestellung', 'Bestellungen', 'e', 'aufgegeben'], purchase_booking: ['Buchung', 'Buchungen', 'e', 'gehabt'],
  purchase_hotel: ['Hotelbuchung', 'Hotelbuchungen', 'e', 'gehabt'], purchase_flight: ['Flug', 'Flüge', 'er', 'gebucht'], purchase_train: ['Zugfahrt', 'Zugfahrten', 'e', 'gebucht'],
  purchase_bus: ['Busfahrt', 'Busfahrten', 'e', 'gebucht'], purchase_car: ['Mietwagenbuchung', 'Mietwagenbuchungen', 'e', 'gehabt'], purchase_event: ['Veranstaltung', 'Veranstaltungen', 'e', 'gebucht'],
  purchase_restaurant: ['Tischreservierung', 'Tischreservierungen', 'e', 'gehabt'],
}

export const nouns: typeof english.nouns = {
  ...TOPICS, day: ['Tag', 'Tage'], night: ['Nacht', 'Nächte'], week: ['Woche', 'Wochen'], month: ['Monat', 'Monate'], year: ['Jahr', 'Jahre'], weekday: ['Wochentag', 'Wochentage'],
  place: ['Ort', 'Orte'], town: ['Stadt', 'Städte'], country: ['Land', 'Länder'], person: ['Person', 'Personen'],
  artist: ['Künstler', 'Künstler'], track: ['Titel', 'Titel'], mode: ['Verkehrsmittel', 'Verkehrsmittel'], sport: ['Sportart', 'Sportarten'],
  hour: ['Stunde', 'Stunden'], title: ['Titel', 'Titel'], series: ['Serie', 'Serien'], website: ['Website', 'Websites'], term: ['Suchbegriff', 'Suchbegriffe'], payee: ['Empfänger', 'Empfänger'],
}

export const quantities: typeof english.quantities = {
  deep_sleep: 'Tiefschlaf', rem_sleep: 'REM-Schlaf', light_sleep: 'Leichtschlaf', awake: 'Wachzeit', energy: 'Energieverbrauch', elevation: 'Anstieg',
}

export const placeKinds: typeof english.placeKinds = { airport: 'Flughafen', church: 'Kirche', doctor: 'Arztpraxis', gym: 'Fitnessstudio', market: 'Markt', pool: 'Schwimmbad' }

/** The quantities that take "Deine". */
export const FEMININE_QUANTITIES = [
  'heart_rate', 'heart_rate_variability', 'cadence', 'distance', 'active_energy', 'resting_energy', 'total_energy', 'speed', 'altitude', 'power', 'height',
  'body_temperature', 'respiration', 'temperature', 'awake',
]

/** Declines the plurals above whose dative differs. */
export const toDative = (text: string): string =>
  text.replace(/(Tage|Nächte|Monate|Jahre|Besuche|[Ww]ege|Läufe|Käufe|Flüge|Anrufe|Schritte|Orte|Städte|Länder|Termine|Beiträge|Filme|Messwerte|Wohnsitze|Geburtstage|Schläge)\b/, '$1n')
