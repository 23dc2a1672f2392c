import type { Group, Topic } from './answer-phrases'

type Noun = [one: string, many: string]

/** A new subject needs only a row here and in `de-answer-nouns.ts`. */
export const TOPICS: Record<Topic, [...Noun, countVerb: string, distanceVerb?: string]> = {
  visits: ['visit', 'visits', 'made'], trips: ['trip', 'trips', 'took'], moves: ['journey', 'journeys', 'made'],
  walk: ['walk', 'walks', 'went on', 'walked'], run: ['run', 'runs', 'went on', 'ran'], cycle: ['bike ride', 'bike rides', 'went on', 'cycled'],
  car: ['car journey', 'car journeys', 'made'], bus: ['bus journey', 'bus journeys', 'made'], train: ['train journey', 'train journeys', 'made'],
  ferry: ['ferry crossing', 'ferry crossings', 'made'], plane: ['flight', 'flights', 'took', 'flew'],
  contact: ['message or call', 'messages and calls', 'had'], email: ['email', 'emails', 'exchanged'], chat: ['chat message', 'chat messages', 'exchanged'],
  call: ['call', 'calls', 'had'], written: ['message', 'messages', 'exchanged'],
  workouts: ['workout', 'workouts', 'did'], ride: ['bike ride', 'bike rides', 'went on', 'cycled'], swim: ['swim', 'swims', 'went for', 'swam'],
  ski: ['ski session', 'ski sessions', 'did', 'skied'], row: ['rowing session', 'rowing sessions', 'did', 'rowed'], other: ['other workout', 'other workouts', 'did'],
  hike: ['hike', 'hikes', 'went on', 'hiked'], yoga: ['yoga session', 'yoga sessions', 'did'], strength: ['strength workout', 'strength workouts', 'did'],
  steps: ['step', 'steps', 'took'], sleep: ['night of sleep', 'nights of sleep', 'recorded'], plays: ['play', 'plays', 'had'], photos: ['photo or video', 'photos and videos', 'took'],
  watches: ['viewing', 'viewings', 'had'], events: ['appointment', 'appointments', 'had'], posts: ['post', 'posts', 'published'], searches: ['search', 'searches', 'made'],
  pages: ['web page', 'web pages', 'visited'], notes: ['note', 'notes', 'wrote'], health: ['reading', 'readings', 'recorded'], homes: ['home', 'homes', 'had'],
  encounters: ['encounter', 'encounters', 'had'], birthdays: ['birthday', 'birthdays', 'had'],
  film: ['film', 'films', 'watched'], episode: ['episode', 'episodes', 'watched'], floors: ['floor', 'floors', 'climbed'],
  spending: ['payment', 'payments', 'made'], purchases: ['purchase', 'purchases', 'made'], purchase_order: ['order', 'orders', 'placed'], purchase_booking: ['booking', 'bookings', 'had'],
  purchase_hotel: ['hotel booking', 'hotel bookings', 'had'], purchase_flight: ['booked flight', 'booked flights', 'had'], purchase_train: ['train booking', 'train bookings', 'had'],
  purchase_bus: ['bus booking', 'bus bookings', 'had'], purchase_car: ['car rental', 'car rentals', 'had'], purchase_event: ['booked event', 'booked events', 'had'],
  purchase_restaurant: ['restaurant booking', 'restaurant bookings', 'had'],
}

const GROUPS: Record<Group, Noun> = {
  day: ['day', 'days'], night: ['night', 'nights'], week: ['week', 'weeks'], month: ['month', 'months'], year: ['year', 'years'], weekday: ['weekday', 'weekdays'],
  place: ['place', 'places'], town: ['town', 'towns'], country: ['country', 'countries'], person: ['person', 'people'],
  artist: ['artist', 'artists'], track: ['track', 'tracks'], mode: ['travel mode', 'travel modes'], sport: ['sport', 'sports'],
  hour: ['hour', 'hours'], title: ['title', 'titles'], series: ['series', 'series'], website: ['website', 'websites'], term: ['search term', 'search terms'], payee: ['payee', 'payees'],
}

export const nouns: Record<Topic | Group, [...Noun, ...unknown[]]> = { ...TOPICS, ...GROUPS }

/** The quantities that the Health page does not name, or names in a way that does not fit into a sentence. */
export const quantities: Record<string, string> = {
  deep_sleep: 'Deep sleep', rem_sleep: 'REM sleep', light_sleep: 'Light sleep', awake: 'Time awake', energy: 'Energy use', elevation: 'Ascent',
}

/** The kinds of place that are not categories of places, or are named differently in a sentence. */
export const placeKinds: Record<string, string> = { doctor: 'Doctor’s practice', doctors: 'Doctor’s practice', dentist: 'Dental practice', fast_food: 'Fast food restaurant', pool: 'Swimming pool' }

/** Lowers the initial of a name, unless it begins with an abbreviation. */
export const lowerInitial = (name: string): string => name.replace(/^\p{Lu}(?!\p{Lu})/u, (initial) => initial.toLowerCase())
