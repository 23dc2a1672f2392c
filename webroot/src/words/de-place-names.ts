import type { placeNames as en } from './en-place-names'
import { count, plural } from './format'

export const placeNames: typeof en = {
  categories: {
    attraction: 'Sehenswürdigkeit', bakery: 'Bäckerei', beach: 'Strand', books: 'Buchhandlung', bus_stop: 'Bushaltestelle', butcher: 'Metzgerei',
    cafe: 'Café', cinema: 'Kino', clothes: 'Modegeschäft', convenience: 'Lebensmittelladen', dentist: 'Zahnarzt', doctors: 'Arztpraxis',
    fast_food: 'Imbiss', fitness_centre: 'Fitnessstudio', fuel: 'Tankstelle', guest_house: 'Pension', hairdresser: 'Friseur', hospital: 'Krankenhaus',
    library: 'Bibliothek', parking: 'Parkplatz', pharmacy: 'Apotheke', place_of_worship: 'Gotteshaus', playground: 'Spielplatz', post_office: 'Postfiliale',
    pub: 'Kneipe', school: 'Schule', shop: 'Geschäft', sports_centre: 'Sportzentrum', station: 'Bahnhof', supermarket: 'Supermarkt',
    swimming_pool: 'Schwimmbad', theatre: 'Theater', university: 'Universität',
    alcohol: 'Spirituosen', beauty: 'Kosmetikstudio', deli: 'Feinkost', florist: 'Blumenladen', greengrocer: 'Obst und Gemüse', jewelry: 'Juwelier',
    laundry: 'Wäscherei', mobile_phone: 'Handyladen', optician: 'Optiker', shoes: 'Schuhgeschäft', subway: 'U-Bahnhof',
  },
  category: 'Kategorie',
  noCategory: 'Keine Kategorie',
  suggestions: 'Vorgeschlagene Namen',
  searching: 'Namen in der Nähe werden gesucht…',
  calendar: 'Aus deinem Kalender',
  noVenues: 'Die Straßenkarte hat keine Einträge in der Nähe.',
  noMap: 'Mit einer Straßenkarte kannst du aus den Geschäften und Restaurants in der Nähe wählen.',
  offer: 'Mit einer Straßenkarte werden Orte ohne Namen nach ihrer Straße benannt.',
  askAdministrator: 'Bitte den Administrator, eine hinzuzufügen.',
  consent: (host) => `Orte ohne Namen können nach ihrer Straße benannt werden. ${host} erfährt dann die IP-Adresse deines Lakes und wo jeder dieser Orte liegt: meist auf etwa 2 km genau, manchmal auf 200 m. Dazu können dein Zuhause gehören und jeder neue Ort bald nach deinem Besuch.`,
  allow: 'Straßen nachschlagen',
  allowed: (host) => `Die Straßen deiner Orte werden bei ${host} nachgeschlagen.`,
  stop: 'Nicht mehr nachschlagen',
  retry: 'Erneut versuchen',
  dismiss: 'Jetzt nicht',
  pending: (n) => `Die Straßen von ${plural(n, 'Ort', 'Orten')} werden nachgeschlagen…`,
  labelled: (n, all) => `Unbenannte Orte mit Straße: ${count(n)} von ${count(all)}.`,
}
