import { count, plural } from './format'

/** Any other category is shown as its OpenStreetMap value. */
const categories: Record<string, string> = {
  attraction: 'Sight', books: 'Bookshop', cafe: 'Café', clothes: 'Clothes shop', convenience: 'Convenience store', doctors: 'Doctor',
  fitness_centre: 'Gym', fuel: 'Petrol station', parking: 'Car park',
}

export const placeNames = {
  categories,
  category: 'Category',
  noCategory: 'No category',
  suggestions: 'Suggested names',
  searching: 'Looking for names nearby…',
  calendar: 'From your calendar',
  noVenues: 'The street map has no venues nearby.',
  noMap: 'With a street map, you can choose from the shops and restaurants nearby.',
  offer: 'With a street map, places without a name are labelled by their street.',
  askAdministrator: 'Ask the administrator to add one.',
  consent: (host: string) => `Places without a name can be labelled by their street. ${host} then learns your lake’s IP address and where each of them is, usually to about 2 km and sometimes to 200 m. That can include your home, and each new place soon after your visit.`,
  allow: 'Look up streets',
  allowed: (host: string) => `The streets of your places are looked up on ${host}.`,
  stop: 'Stop looking up streets',
  retry: 'Try again',
  dismiss: 'Not now',
  pending: (n: number) => `Looking up the streets of ${plural(n, 'place')}…`,
  labelled: (n: number, all: number) => `Unnamed places with a street: ${count(n)} of ${count(all)}.`,
}
