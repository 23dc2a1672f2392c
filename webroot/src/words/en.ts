import type { Schemas } from '../schema'
import { count, distanceText, longDay } from './format'
import { drafts } from './en-drafts'
import { edit } from './en-edit'
import { entries } from './en-entries'
import { family } from './en-family'
import { geofences } from './en-geofences'
import { live } from './en-live'
import { photoSettings } from './en-photo-search'
import { photos } from './en-photos'
import { chats } from './en-chats'
import { lifeEdits } from './en-life-edits'
import { placeNames } from './en-place-names'
import { documents } from './en-documents'
import { answers } from './en-answers'
import { listening } from './en-listening'
import { navigation } from './en-navigation'
import { browse } from './en-browse'
import { mail } from './en-mail'
import { connections } from './en-connections'
import { importFindings } from './en-import-findings'
import { rereads } from './en-rereads'
import { immich } from './en-immich'
import { affectedFiles } from './en-affected-files'
import { items } from './en-items'
import { selection } from './en-selection'
import { bookings } from './en-bookings'
import { payments } from './en-payments'
import { people } from './en-people'
import { ask } from './en-ask'
import { periods } from './en-periods'
import { quotes } from './en-quotes'
import { vitals } from './en-vitals'
import { daily } from './en-today'
import { coverage } from './en-coverage'
import { accounts } from './en-accounts'
import { audit } from './en-audit'
import { apiKeys } from './en-keys'
import { oidc } from './en-oidc'
import { search } from './en-search'
import { settings } from './en-settings'
import { shards } from './en-shards'
import { shared } from './en-shared'
import { sharing } from './en-sharing'
import { add } from './en-add'

const many = (n: number, one: string, more = `${one}s`): string => `${count(n)} ${n === 1 ? one : more}`
const bold = (n: number, one: string, more = `${one}s`): string => `*${count(n)}* ${n === 1 ? one : more}`
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve']
const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']
const OUTINGS: Record<Schemas['Mode'], string> = { walk: 'Walk', run: 'Run', cycle: 'Bike ride', car: 'Drive', bus: 'Bus ride', train: 'Train ride', ferry: 'Boat ride', plane: 'Flight' }
const spelled = (n: number): string => NUMBERS[n] ?? count(n)

/** "Ghent, Bologna and Utrecht" */
const list = (all: string[]): string => (all.length < 2 ? (all[0] ?? '') : `${all.slice(0, -1).join(', ')} and ${all.at(-1)}`)

/**
 * All text of the page in English. Other languages have the same entries, which their type makes sure of. Words between stars
 * are set in bold, see parts/Rich.svelte.
 */
export const en = {
  list,
  nights: (n: number) => many(n, 'night'),
  days: (n: number) => many(n, 'day'),
  noAnswer: 'Cannot reach the server. Check that it is running.',
  answered: (status: number) => `The server returned status ${status}.`,
  atSea: 'At sea',
  /** The name of a place. Those that the lake makes up, such as "Place in Delft, mostly Saturdays", are in English. */
  placeName: (name: string) => name,
  and: 'and',
  close: 'Close',
  cancel: 'Cancel',
  save: 'Save',
  undo: 'Undo',
  nothingToUndo: 'Nothing to undo',
  redone: 'Correction restored',
  undone: 'Correction undone',
  tryAgain: 'Try again',
  live,
  geofences,
  family,
  shared,
  sharing,
  navigation,
  browse,

  bar: {
    main: 'Main',
    more: 'More',
    add: 'Add',
    addData: 'Add data',
    search: 'Search your life',
    skip: 'Skip to content',
    running: 'Import in progress',
    sample: 'Sample data',
  },

  pages: {
    life: 'Life', day: 'Day', map: 'Map', places: 'Places', place: 'Place', countries: 'Days per country', trips: 'Trips', trip: 'Trip', years: 'Years', memories: 'Memories',
    sources: 'Sources', today: 'Today', geofences: 'Geofences', family: 'Family', sharing: 'Sharing', zones: 'Privacy zones', photos: 'Photos', mail: 'Emails', chats: 'Chats', people: 'People', vitals: 'Health', browse: 'Browse', documents: 'Documents', payments: 'Payments',
    search: 'Search', add: 'Add data', settings: 'Settings', devices: 'Devices', status: 'Status', cache: 'Cache', cluster: 'Cluster', pipeline: 'Pipeline', traces: 'Traces', alerts: 'Alerts', indexes: 'Indexes', accounts: 'Accounts', sessions: 'Signed-in browsers', audit: 'Audit log', about: 'About', parts: 'Components',
  },
  failed: { title: 'This page could not be loaded', text: 'Check your connection.', broken: 'Something went wrong', brokenText: 'This page could not be displayed because of a bug. Your data is not affected.' },
  away: {
    lake: 'The server is unavailable.',
    database: 'The database is unavailable.',
    asOf: (time: string) => `Showing data as of ${time}.`,
  },
  calendar: { before: 'Previous month', next: 'Next month' },

  life: {
    title: 'Life',
    headline: (days: number, countries: number, towns: number, slept: boolean) => [`${bold(days, 'day')},`, `${bold(countries, 'country', 'countries')},`, `${bold(towns, 'town')} ${slept ? 'slept in' : 'visited'}`],
    headlineRoutes: (days: number, metres: number) => [`${bold(days, 'day')},`, `*${distanceText(metres)}*`],
    headlineOneTown: (days: number) => [bold(days, 'day'), 'in *one town*'],
    headlineWeek: (days: number, places: number) => [`${bold(days, 'day')},`, bold(places, 'place')],
    homes: 'Lived in',
    latestTrips: 'Recent trips',
    tripsInPeriod: (n: number) => `${many(n, 'trip')} in this period`,
    allTrips: (n: number) => (n === 1 ? 'View trip' : `All ${count(n)} trips`),
    play: 'Play timeline',
    pause: 'Pause',
    ribbon: 'Timeline of where you spent each night. Use the arrow keys to move by a day or a year, and Enter to open the day.',
    inEveryYear: (date: string) => `${date} over the years`,
    inYears: (date: string, years: number) => `${date} across ${count(years)} years`,
    nightsThisYear: 'Nights this year',
    nightsInPeriod: 'Nights in this period',
    nothingRecorded: 'no data',
    noSuchDay: 'not a leap year',
    endPeriod: 'Clear selection',
    atHome: 'at home',
    lastSeen: 'last known location',
    fromPhotos: 'according to photos',
    onlyEntries: 'other activity',
    daysByTown: 'Days per town',
    distance: 'Distance',
    fromHome: (metres: number) => `${distanceText(metres)} from home`,
    nightOf: (night: number, nights: number) => `night ${count(night)} of ${count(nights)}`,
    oneStroke: 'One bar per day',
    oneStrokeMeaning: 'Taller bars mean longer distances.',
    visits: 'Visits',
    daysOut: 'Day trips',
    firstDays: (n: number) => (n === 1 ? 'Your first day' : `Your first ${many(n, 'day')}`),
    oneRow: 'One row per day.',
    timeSpent: 'Time spent',
    more: 'Got older data?',
    moreText: 'Import your phone’s location history or a Google Takeout archive to fill this page.',
    map: 'Map of the towns where you stayed overnight.',
  },

  tracks: {
    title: (days: number) => `${many(days, 'day')} with tracks`,
    text: 'These tracks show your routes. Add your phone’s timeline to see places and overnight stays too.',
    map: 'Map of your tracks.',
  },

  told: {
    title: (days: number) => (days === 0 ? 'No days yet' : `*${many(days, 'day')}* with activity`),
    text: 'No location data yet. Add your phone’s timeline to see a map.',
    days: 'Days',
    entries: (n: number) => many(n, 'entry', 'entries'),
  },

  start: {
    question: (day: number) => `Where were you on *${longDay(day)}?*`,
    text: 'Import your location history and see every day on a map.',
    choose: 'Choose files',
    example: 'Try sample data',
    preparing: 'Preparing sample data…',
    private: 'Google Takeout, photos, GPS tracks, health data, emails and documents. Everything stays on this server.',
    where: 'Where do I find my data?',
    ribbon: 'Preview with sample data: one row per year, one mark per night.',
  },

  modes: {
    walk: 'Walking', run: 'Running', cycle: 'Cycling', car: 'Car', bus: 'Bus', train: 'Train', ferry: 'Ferry', plane: 'Plane',
  } satisfies Record<Schemas['Mode'], string>,
  /** Names of the values of `mode_detail`. */
  modeDetails: {
    subway: 'Subway', tram: 'Tram', light_rail: 'Light rail', funicular: 'Funicular', cable_car: 'Cable car', taxi: 'Taxi', motorcycle: 'Motorcycle',
    hiking: 'Hiking', wheelchair: 'Wheelchair', e_bike: 'E-bike', scooter: 'Scooter', boat: 'Boat',
  } as Record<string, string>,

  day: {
    before: 'Previous day',
    next: 'Next day',
    pick: 'Choose a date',
    loading: 'Loading day…',
    nothing: 'No data',
    gap: (until: string | undefined) => (until ? `No data until ${until}` : 'No data'),
    ends: (from: string | undefined, to: string | undefined) => (from === to ? `In ${from}` : from ? `From ${from}${to ? ` to ${to}` : ''}` : `To ${to}`),
    overMidnight: (before: boolean, after: boolean, metres: number) =>
      `${before && after ? 'Lasted all day' : before ? 'Started before midnight' : 'Continued after midnight'}; ${distanceText(metres)} on this day`,
    began: (date: string) => `started ${date}`,
    outing: (mode: Schemas['Mode'], from: string, to: string) => `${OUTINGS[mode]} ${from === to ? `in ${to}` : `from ${from} to ${to}`}`,
    heading: (town: string) => `On the way to ${town}`,
    headingHome: 'On the way home',
    arriving: (town: string) => `Arriving in ${town}`,
    arrivingHome: 'Arriving home',
    hours: (n: number) => `This day was ${count(n)} hours long.`,
    home: 'At home',
    run: (metres: number) => `${distanceText(metres)} run`,
    otherDays: 'Thin lines: routes from other days',
    inTown: (town: string) => `In ${town}`,
    journey: (from: string, to: string) => `From ${from} to ${to}`,
    homeFrom: (from: string) => `Back home from ${from}`,
    partOf: (trip: string) => `Trip to ${trip}`,
    zone: (town: string, hours: number) => `${town} time, ${many(Math.abs(hours), 'hour')} ${hours < 0 ? 'behind' : 'ahead'}`,
    nearest: 'No location data for this day.',
    noPlaces: 'No places recorded',
    onlyPoints: (points: number) => `${many(points, 'point')}, but no stay or move.`,
    onTheWay: 'On the move',
    soFar: (distance: string) => `${distance} so far`,
    story: 'Timeline of this day',
    ribbon: 'This day by hour',
    map: 'Map of this day.',
    sheet: 'Resize panel',
    /** Devices that have no name of their own. */
    devices: { phone: 'Phone', watch: 'Watch', gps: 'GPS device' },
    toldBy: (device: string) => `recorded by ${device}`,
    fromTo: (from: string, to: string) => `${from} to ${to}`,
  },

  /** Names of sources that differ between languages, see logic/sources.ts. */
  sources: {
    'google.timeline': 'Google Timeline', 'google.activity': 'Google My Activity', 'google.photos': 'Google Photos', 'google.settings': 'Google Account', 'google.access': 'Google Account',
    bank: 'Bank statement', 'apple.notes': 'Apple Notes', 'icloud.photos': 'iCloud Photos',
    gpx: 'GPS tracks', kml: 'GPS tracks', tcx: 'GPS tracks', nmea: 'GPS tracks', geojson: 'GPS tracks', fit: 'Fitness device',
    csv: 'CSV file', media: 'Photo file', xmp: 'XMP sidecar', lake: 'Written here', document: 'Document', mail: 'Email', meta: 'Messenger or Instagram', ics: 'Calendar', vcf: 'Contacts', 'google.contacts': 'Contacts', 'contacts.csv': 'Contacts',
  } as Record<string, string>,

  fix: {
    rename: 'Rename',
    otherPlace: 'Change place',
    times: 'Edit times',
    merge: 'Merge with next stay',
    split: 'Split stay',
    why: 'Why is this shown?',
    back: 'Undo correction',
    hide: 'Hide from this day',
    delete: 'Delete permanently',
    mode: 'Change travel mode',
    allVisits: (n: number) => (n === 1 ? 'The name applies to this visit.' : `The name applies to all ${count(n)} visits.`),
    where: 'Where were you?',
    whereText: 'Choose a place or click the map.',
    here: 'Use this location',
    newPlace: 'the selected location',
    moved: (name: string) => `Place changed to ${name}`,
    begins: 'Start',
    timesWrong: 'The end must be after the start.',
    cutWrong: 'The time must be within the stay.',
    ends: 'End',
    cut: 'Split at',
    timesText: 'The moves before and after are adjusted to match.',
    timed: (name: string) => `Times updated for ${name}`,
    splitText: 'Drag the handle to choose the time. You can then change the place of each part.',
    doSplit: 'Split',
    wasSplit: (name: string) => `${name} split into two stays`,
    mergeText: (a: string, b: string, from: string, to: string) => (a === b ? `This creates one stay at ${a} from ${from} to ${to}, with no move in between.` : `${a} and ${b} will be merged into one stay at ${a} from ${from} to ${to}.`),
    doMerge: 'Merge',
    merged: (name: string) => `Stays merged at ${name}`,
    moded: (mode: string) => `Travel mode changed: ${mode}`,
    points: 'Points',
    toldBy: 'Source',
    you: 'Your correction',
    beenHere: 'Visits',
    whyStay: (length: string) => `This counts as a stay because you were in one place for ${length}.`,
    whyMove: (mode: string) => `The speed and route best match “${mode}”.`,
    hideText: 'The stay is hidden from the timeline and the map. Its points are kept, and you can undo this in Settings.',
    doHide: 'Hide',
    hidden: (name: string) => `${name} hidden from this day`,
    deleteTitle: (length: string) => `Permanently delete ${length}?`,
    deleted: (name: string) => `${name} deleted`,
  },

  map: {
    label: 'Map of your routes and places. Use the arrow keys to pan, plus and minus to zoom, and Enter for details of the centre.',
    ways: 'Routes',
    days: 'Density',
    points: 'Points',
    places: 'Places',
    nights: 'Nights',
    nearer: 'Zoom in',
    farther: 'Zoom out',
    passed: 'Days you were here',
    passedOn: (n: number) => `You were here on ${many(n, 'day')}`,
    firstOn: (day: string) => `First visit: ${day}.`,
    never: 'No data for this location',
    period: 'Period shown on the map',
    drag: 'Drag to select a period',
    noStreets: 'No street map for this area.',
    addStreets: 'Add a street map',
    simple: 'Showing a simplified map because WebGL 2 is unavailable in this browser.',
    loading: 'Loading map…',
    failed: 'Part of the map could not be loaded.',
  },

  trips: {
    since: (n: number, year: number) => `${many(n, 'trip')} since ${year}`,
    sort: 'Sort by',
    newest: 'Newest first',
    longest: 'Longest first',
    farthest: 'Farthest first',
    none: 'No trips yet',
    noneText: 'Nights away from home appear here.',
    map: 'Map of all trips.',
  },

  trip: {
    before: 'Previous trip',
    next: 'Next trip',
    summary: (nights: number, towns: number, ways: string[]) => `${many(nights, 'night')}${towns > 1 ? ` in ${spelled(towns)} towns` : ''}${ways.length ? `, ${list(ways)}` : ''}.`,
    by: (metres: number, mode: Schemas['Mode']) =>
      `${distanceText(metres)} ${{ walk: 'on foot', run: 'running', cycle: 'by bicycle', car: 'by car', bus: 'by bus', train: 'by train', ferry: 'by ferry', plane: 'by plane' }[mode]}`,
    from: (town: string, length: string) => `from ${town}, ${length}`,
    back: 'Back home',
    days: 'Day by day',
    map: 'Map of this trip.',
    unknown: 'Trip not found',
    all: 'All trips',
  },

  places: {
    count: (places: number, towns: number) => `${many(places, 'place')} in ${many(towns, 'town')} visited`,
    sort: 'Sort by',
    visited: 'Most visited',
    time: 'Most time',
    latest: 'Most recent',
    byName: 'Name',
    others: 'Other towns',
    visits: (n: number) => many(n, 'visit'),
    places: (n: number) => many(n, 'place'),
    more: (n: number) => `${many(n, 'more place')}`,
    filter: 'Find a place',
    none: 'No places yet',
    noneText: 'Places where you spend time appear here.',
    map: 'Map of your places.',
    unnamed: (n: number) => `${many(n, 'unnamed place')}`,
    name: 'Add names',
    nameLabel: 'Place name',
    named: (n: number) => `${many(n, 'place')} named`,
  },

  year: {
    all: 'All years',
    print: 'Print',
    picture: 'Save as image',
    homeIn: (towns: string[]) => `You lived in ${list(towns.map((t) => `*${t}*`))}`,
    timesIn: (town: string, times: number) => `visited *${town}* ${times === 1 ? 'once' : times === 2 ? 'twice' : `${spelled(times)} times`}`,
    nightsIn: (country: string, nights: number, town?: string, inTown?: number) =>
      `You spent ${many(nights, 'night')} in ${country}${town ? `, ${spelled(inTown ?? 0)} of them in *${town}*` : ''}`,
    christmas: (town: string) => `You were in *${town}* for Christmas`,
    and: ' and ',
    more: (metres: number, year: number) => `${distanceText(metres)} more than in ${year}`,
    less: (metres: number, year: number) => `${distanceText(metres)} less than in ${year}`,
    travelled: 'travelled',
    towns: (n: number, slept: boolean) => `${n === 1 ? 'town' : 'towns'} ${slept ? 'slept in' : 'visited'}`,
    onlyEntries: 'Other activity',
    countries: (n: number): string => (n === 1 ? 'country' : 'countries'),
    noRoutes: 'No routes were recorded in this year.',
    daysEach: 'Days per town',
    nightsEach: 'Nights per town',
    records: (n: number, years: number) => `Includes ${many(n, `${count(years)}-year record`)}`,
    bestDays: 'Highlights',
    farthest: 'Farthest from home',
    walked: 'Most walking in a day',
    new_places: 'Most new places in a day',
    weekends: 'Most weekends in one town',
    unknown: 'No data for this year',
    ribbon: 'Where you spent each night of this year',
    globe: 'Globe showing this year’s trips.',
    saved: 'Image saved',
  },

  periods,

  memories: {
    otherYears: (date: string) => `${date} in other years`,
    yearsAgo: (n: number, isExact: boolean) => `${many(n, 'year')} ago${isExact ? ' today' : ' this week'}`,
    trips: 'Trips',
    all: (n: number) => `All ${count(n)}`,
    years: 'Years',
    places: 'Places',
    none: 'No data for this date in other years.',
  },

  place: {
    in: (town: string) => `Place in ${town}`,
    rename: 'Rename',
    renamed: (name: string) => `Renamed to ${name}`,
    visits: 'All visits',
    every: 'Visits by year',
    hours: 'Typical times',
    hoursLabel: 'How often you were here, by weekday and hour',
    once: (date: string, length: string) => `One visit, on ${date}, for ${length}.`,
    summary: (n: number, since: string, weekday: number | undefined, length: string, last: string) =>
      `${many(n, 'visit')} since ${since}, ${weekday === undefined ? '' : `mostly on ${WEEKDAYS[weekday]}s, `}usually for ${length}. Last visit: ${last}.`,
    open: 'Open',
    map: 'Map of your routes to this place.',
    unknown: 'Place not found',
    all: 'All places',
  },
  entries,
  drafts,
  edit,
  search,
  photos,
  photoSettings,
  mail,
  chats,
  documents,
  payments,
  bookings,
  placeNames,
  lifeEdits,
  answers,
  listening,
  people,
  affectedFiles,
  items,
  selection,
  connections,
  importFindings,
  rereads,
  immich,
  vitals,
  daily,
  coverage,
  ask,
  quotes,
  apiKeys,
  oidc,
  audit,
  accounts,
  shards,
  settings,
  add,
}

export type Words = typeof en
