import type { Schemas } from '../schema'
import { count, distanceText, longDay } from './format'
import { drafts } from './de-drafts'
import { edit } from './de-edit'
import { entries } from './de-entries'
import { family } from './de-family'
import { geofences } from './de-geofences'
import { live } from './de-live'
import { photoSettings } from './de-photo-search'
import { photos } from './de-photos'
import { chats } from './de-chats'
import { lifeEdits } from './de-life-edits'
import { placeNames } from './de-place-names'
import { documents } from './de-documents'
import { answers } from './de-answers'
import { listening } from './de-listening'
import { navigation } from './de-navigation'
import { browse } from './de-browse'
import { mail } from './de-mail'
import { connections } from './de-connections'
import { importFindings } from './de-import-findings'
import { rereads } from './de-rereads'
import { immich } from './de-immich'
import { affectedFiles } from './de-affected-files'
import { items } from './de-items'
import { selection } from './de-selection'
import { bookings } from './de-bookings'
import { payments } from './de-payments'
import { people } from './de-people'
import { ask } from './de-ask'
import { periods } from './de-periods'
import { quotes } from './de-quotes'
import { vitals } from './de-vitals'
import { daily } from './de-today'
import { coverage } from './de-coverage'
import { accounts } from './de-accounts'
import { audit } from './de-audit'
import { apiKeys } from './de-keys'
import { oidc } from './de-oidc'
import { search } from './de-search'
import { settings } from './de-settings'
import { shards } from './de-shards'
import { shared } from './de-shared'
import { sharing } from './de-sharing'
import { add } from './de-add'
import type { Words } from './en'

const many = (n: number, one: string, more: string): string => `${count(n)} ${n === 1 ? one : more}`
const bold = (n: number, one: string, more: string): string => `*${count(n)}* ${n === 1 ? one : more}`
const NUMBERS = ['keine', 'eine', 'zwei', 'drei', 'vier', 'fünf', 'sechs', 'sieben', 'acht', 'neun', 'zehn', 'elf', 'zwölf']
const spelled = (n: number): string => NUMBERS[n] ?? count(n)
const list = (all: string[]): string => (all.length < 2 ? (all[0] ?? '') : `${all.slice(0, -1).join(', ')} und ${all.at(-1)}`)

const WEEKDAYS = ['sonntags', 'montags', 'dienstags', 'mittwochs', 'donnerstags', 'freitags', 'samstags']
const OUTINGS: Record<Schemas['Mode'], string> = { walk: 'Zu Fuß', run: 'Lauf', cycle: 'Radfahrt', car: 'Autofahrt', bus: 'Busfahrt', train: 'Zugfahrt', ferry: 'Schifffahrt', plane: 'Flug' }
const ROLES: Record<string, string> = { Home: 'Zuhause', Work: 'Arbeit', Place: 'Ort' }
const HABITS: Record<string, string | undefined> = {
  ...Object.fromEntries(['Sundays', 'Mondays', 'Tuesdays', 'Wednesdays', 'Thursdays', 'Fridays', 'Saturdays'].map((day, i) => [day, WEEKDAYS[i]])),
  weekends: 'am Wochenende', evenings: 'abends',
}

function placeName(name: string): string {
  const [, role = '', number = '', town, habit] = /^(Home|Work|Place)( \d+)? (?:at sea|in (.+?))(?:, mostly (\w+))?$/.exec(name) ?? []
  if (name === 'At sea') return 'Auf See'
  if (!role || (habit && !HABITS[habit])) return name
  return `${ROLES[role]}${number} ${town ? `in ${town}` : 'auf See'}${habit ? `, meist ${HABITS[habit]}` : ''}`
}

/** All text of the page in German. */
export const de: Words = {
  list,
  nights: (n) => many(n, 'Nacht', 'Nächte'),
  days: (n) => many(n, 'Tag', 'Tage'),
  noAnswer: 'Der Server ist nicht erreichbar. Prüfe, ob er läuft.',
  answered: (status) => `Der Server hat mit Status ${status} geantwortet.`,
  atSea: 'Auf See',
  placeName,
  and: 'und',
  close: 'Schließen',
  cancel: 'Abbrechen',
  save: 'Speichern',
  undo: 'Rückgängig',
  nothingToUndo: 'Nichts rückgängig zu machen',
  redone: 'Korrektur wiederhergestellt',
  undone: 'Korrektur rückgängig gemacht',
  tryAgain: 'Erneut versuchen',
  live,
  geofences,
  family,
  shared,
  sharing,
  navigation,
  browse,

  bar: {
    more: 'Mehr',
    main: 'Hauptmenü',
    add: 'Import',
    addData: 'Daten hinzufügen',
    search: 'Alles durchsuchen',
    skip: 'Zum Inhalt springen',
    running: 'Import läuft',
    sample: 'Beispieldaten',
  },
  pages: {
    life: 'Leben', day: 'Tag', map: 'Karte', places: 'Orte', place: 'Ort', countries: 'Tage pro Land', trips: 'Reisen', trip: 'Reise', years: 'Jahre', memories: 'Rückblick',
    sources: 'Quellen', today: 'Heute', geofences: 'Geofences', family: 'Familie', sharing: 'Teilen', zones: 'Privatzonen', photos: 'Fotos', mail: 'E-Mails', chats: 'Chats', people: 'Personen', vitals: 'Gesundheit', browse: 'Stöbern', documents: 'Dokumente', payments: 'Zahlungen',
    search: 'Suche', add: 'Daten hinzufügen', settings: 'Einstellungen', devices: 'Geräte', status: 'Status', cache: 'Cache', cluster: 'Cluster', pipeline: 'Pipeline', traces: 'Traces', alerts: 'Warnungen', indexes: 'Indizes', accounts: 'Konten', sessions: 'Angemeldete Browser', audit: 'Audit-Protokoll', about: 'Info', parts: 'Komponenten',
  },
  failed: { title: 'Diese Seite konnte nicht geladen werden', text: 'Prüfe deine Verbindung.', broken: 'Ein Fehler ist aufgetreten', brokenText: 'Diese Seite kann wegen eines Programmfehlers nicht angezeigt werden. Deine Daten sind nicht betroffen.' },
  away: {
    lake: 'Der Server ist nicht erreichbar.',
    database: 'Die Datenbank ist nicht erreichbar.',
    asOf: (time) => `Stand der Daten: ${time}.`,
  },
  calendar: { before: 'Vorheriger Monat', next: 'Nächster Monat' },

  life: {
    title: 'Leben',
    headline: (days, countries, towns, slept) => [`${bold(days, 'Tag', 'Tage')},`, `${bold(countries, 'Land', 'Länder')},`, slept ? `Nächte in ${bold(towns, 'Stadt', 'Städten')}` : bold(towns, 'besuchte Stadt', 'besuchte Städte')],
    headlineRoutes: (days, metres) => [`${bold(days, 'Tag', 'Tage')},`, `*${distanceText(metres)}*`],
    headlineOneTown: (days) => [bold(days, 'Tag', 'Tage'), 'in *einer Stadt*'],
    headlineWeek: (days, places) => [`${bold(days, 'Tag', 'Tage')},`, bold(places, 'Ort', 'Orte')],
    homes: 'Gewohnt in',
    latestTrips: 'Letzte Reisen',
    tripsInPeriod: (n) => `${many(n, 'Reise', 'Reisen')} in diesem Zeitraum`,
    allTrips: (n) => (n === 1 ? 'Reise ansehen' : `Alle ${count(n)} Reisen`),
    play: 'Zeitleiste abspielen',
    pause: 'Pausieren',
    ribbon: 'Zeitleiste deiner Übernachtungen. Mit den Pfeiltasten wechselst du Tag oder Jahr, mit Enter öffnest du den Tag.',
    inEveryYear: (date) => `${date} über die Jahre`,
    inYears: (date, years) => `${date} in ${count(years)} Jahren`,
    nightsThisYear: 'Nächte in diesem Jahr',
    nightsInPeriod: 'Nächte in diesem Zeitraum',
    nothingRecorded: 'keine Daten',
    noSuchDay: 'kein Schaltjahr',
    endPeriod: 'Auswahl aufheben',
    atHome: 'zu Hause',
    lastSeen: 'letzter bekannter Standort',
    fromPhotos: 'laut Fotos',
    onlyEntries: 'Andere Aktivität',
    daysByTown: 'Tage pro Stadt',
    distance: 'Entfernung',
    fromHome: (metres) => `${distanceText(metres)} von zu Hause`,
    nightOf: (night, nights) => `Nacht ${count(night)} von ${count(nights)}`,
    oneStroke: 'Ein Balken pro Tag',
    oneStrokeMeaning: 'Je höher der Balken, desto länger die Strecke.',
    visits: 'Besuche',
    daysOut: 'Ausflüge',
    firstDays: (n) => (n === 1 ? 'Dein erster Tag' : `Deine ersten ${count(n)} Tage`),
    oneRow: 'Eine Zeile pro Tag.',
    timeSpent: 'Aufenthaltsdauer',
    more: 'Hast du ältere Daten?',
    moreText: 'Importiere den Standortverlauf deines Handys oder ein Google-Takeout-Archiv, um diese Seite zu füllen.',
    map: 'Karte der Städte, in denen du übernachtet hast.',
  },

  tracks: {
    title: (days) => `${many(days, 'Tag', 'Tage')} mit Tracks`,
    text: 'Diese Tracks zeigen deine Routen. Importiere die Zeitachse deines Handys, um auch Orte und Übernachtungen zu sehen.',
    map: 'Karte deiner Tracks.',
  },

  told: {
    title: (days) => (days === 0 ? 'Noch keine Tage' : `*${many(days, 'Tag', 'Tage')}* mit Aktivität`),
    text: 'Noch keine Standortdaten. Importiere die Zeitachse deines Handys, um eine Karte zu sehen.',
    days: 'Tage',
    entries: (n) => many(n, 'Eintrag', 'Einträge'),
  },

  start: {
    question: (day) => `Wo warst du am *${longDay(day)}?*`,
    text: 'Importiere deinen Standortverlauf und sieh jeden Tag auf der Karte.',
    choose: 'Dateien auswählen',
    example: 'Beispieldaten ansehen',
    preparing: 'Beispieldaten werden erstellt …',
    private: 'Google Takeout, Fotos, GPS-Tracks, Gesundheitsdaten, E-Mails und Dokumente. Alles bleibt auf diesem Server.',
    where: 'Wo finde ich meine Daten?',
    ribbon: 'Vorschau mit Beispieldaten: eine Zeile pro Jahr, ein Strich pro Nacht.',
  },

  modes: {
    walk: 'Zu Fuß', run: 'Laufen', cycle: 'Fahrrad', car: 'Auto', bus: 'Bus', train: 'Zug', ferry: 'Fähre', plane: 'Flugzeug',
  } satisfies Record<Schemas['Mode'], string>,
  modeDetails: {
    subway: 'U-Bahn', tram: 'Straßenbahn', light_rail: 'Stadtbahn', funicular: 'Standseilbahn', cable_car: 'Seilbahn', taxi: 'Taxi', motorcycle: 'Motorrad',
    hiking: 'Wandern', wheelchair: 'Rollstuhl', e_bike: 'E-Bike', scooter: 'Roller', boat: 'Boot',
  },

  day: {
    before: 'Vorheriger Tag',
    next: 'Nächster Tag',
    pick: 'Datum wählen',
    loading: 'Tag wird geladen …',
    nothing: 'Keine Daten',
    gap: (until) => (until ? `Keine Daten bis ${until}` : 'Keine Daten'),
    ends: (from, to) => (from === to ? `In ${from}` : from ? `Von ${from}${to ? ` nach ${to}` : ''}` : `Nach ${to}`),
    overMidnight: (before, after, metres) =>
      `${before && after ? 'Dauerte den ganzen Tag' : before ? 'Begann vor Mitternacht' : 'Endete nach Mitternacht'}; ${distanceText(metres)} an diesem Tag`,
    began: (date) => `Beginn am ${date}`,
    outing: (mode, from, to) => `${OUTINGS[mode]} ${from === to ? `in ${to}` : `von ${from} nach ${to}`}`,
    heading: (town) => `Unterwegs nach ${town}`,
    headingHome: 'Auf dem Heimweg',
    arriving: (town) => `Ankunft in ${town}`,
    arrivingHome: 'Ankunft zu Hause',
    hours: (n) => `Dieser Tag hatte ${count(n)} Stunden.`,
    home: 'Zu Hause',
    run: (metres) => `${distanceText(metres)} gelaufen`,
    otherDays: 'Dünne Linien: Routen anderer Tage',
    inTown: (town) => `In ${town}`,
    journey: (from, to) => `Von ${from} nach ${to}`,
    homeFrom: (from) => `Heimreise aus ${from}`,
    partOf: (trip) => `Reise nach ${trip}`,
    zone: (town, hours) => `Ortszeit ${town}, ${many(Math.abs(hours), 'Stunde', 'Stunden')} ${hours < 0 ? 'früher' : 'später'}`,
    nearest: 'Keine Standortdaten für diesen Tag.',
    noPlaces: 'Keine Orte aufgezeichnet',
    onlyPoints: (points) => `${many(points, 'Punkt', 'Punkte')}, aber kein Aufenthalt und keine Strecke.`,
    onTheWay: 'Unterwegs',
    soFar: (distance: string) => `bisher ${distance}`,
    story: 'Tagesverlauf',
    ribbon: 'Dieser Tag nach Stunden',
    map: 'Karte dieses Tages.',
    sheet: 'Größe des Bereichs ändern',
    devices: { phone: 'Handy', watch: 'Uhr', gps: 'GPS-Gerät' },
    toldBy: (device) => `aufgezeichnet von ${device}`,
    fromTo: (from, to) => `${from} bis ${to}`,
  },

  sources: {
    'google.timeline': 'Google Zeitachse', 'google.activity': 'Google Meine Aktivitäten', 'google.photos': 'Google Fotos', 'google.settings': 'Google-Konto', 'google.access': 'Google-Konto',
    bank: 'Kontoauszug', 'apple.notes': 'Apple Notizen', 'icloud.photos': 'iCloud-Fotos',
    gpx: 'GPS-Tracks', kml: 'GPS-Tracks', tcx: 'GPS-Tracks', nmea: 'GPS-Tracks', geojson: 'GPS-Tracks', fit: 'Fitnessgerät',
    csv: 'CSV-Datei', media: 'Fotodatei', xmp: 'XMP-Begleitdatei', lake: 'Hier geschrieben', document: 'Dokument', mail: 'E-Mail', meta: 'Messenger oder Instagram', ics: 'Kalender', vcf: 'Kontakte', 'google.contacts': 'Kontakte', 'contacts.csv': 'Kontakte',
  },

  fix: {
    rename: 'Umbenennen',
    otherPlace: 'Ort ändern',
    times: 'Zeiten bearbeiten',
    merge: 'Mit nächstem Aufenthalt zusammenführen',
    split: 'Aufenthalt teilen',
    why: 'Warum wird das angezeigt?',
    back: 'Korrektur rückgängig machen',
    hide: 'An diesem Tag ausblenden',
    delete: 'Endgültig löschen',
    mode: 'Verkehrsmittel ändern',
    allVisits: (n) => (n === 1 ? 'Der Name gilt für diesen Besuch.' : `Der Name gilt für alle ${count(n)} Besuche.`),
    where: 'Wo warst du?',
    whereText: 'Wähle einen Ort oder klicke auf die Karte.',
    here: 'Diesen Standort verwenden',
    newPlace: 'gewählter Standort',
    moved: (name) => `Ort geändert: ${name}`,
    begins: 'Beginn',
    timesWrong: 'Das Ende muss nach dem Beginn liegen.',
    cutWrong: 'Die Zeit muss innerhalb des Aufenthalts liegen.',
    ends: 'Ende',
    cut: 'Teilen um',
    timesText: 'Die Strecken davor und danach werden angepasst.',
    timed: (name) => `Zeiten für ${name} geändert`,
    splitText: 'Ziehe den Regler auf die gewünschte Uhrzeit. Danach kannst du den Ort jedes Teils ändern.',
    doSplit: 'Teilen',
    wasSplit: (name) => `${name} in zwei Aufenthalte geteilt`,
    mergeText: (a, b, from, to) => (a === b ? `Es entsteht ein Aufenthalt (${a}) von ${from} bis ${to}, ohne Strecke dazwischen.` : `${a} und ${b} werden zu einem Aufenthalt (${a}) von ${from} bis ${to} zusammengeführt.`),
    doMerge: 'Zusammenführen',
    merged: (name) => `Aufenthalte zusammengeführt: ${name}`,
    moded: (mode) => `Verkehrsmittel geändert: ${mode}`,
    points: 'Punkte',
    toldBy: 'Quelle',
    you: 'Deine Korrektur',
    beenHere: 'Besuche',
    whyStay: (length) => `Das zählt als Aufenthalt, weil du ${length} am selben Ort warst.`,
    whyMove: (mode) => `Geschwindigkeit und Route passen am besten zu „${mode}“.`,
    hideText: 'Der Aufenthalt wird im Tagesverlauf und auf der Karte ausgeblendet. Seine Punkte bleiben erhalten. In den Einstellungen kannst du das rückgängig machen.',
    doHide: 'Ausblenden',
    hidden: (name) => `${name} an diesem Tag ausgeblendet`,
    deleteTitle: (length) => `${length} endgültig löschen?`,
    deleted: (name) => `${name} gelöscht`,
  },

  map: {
    label: 'Karte deiner Routen und Orte. Mit den Pfeiltasten verschiebst du sie, mit Plus und Minus zoomst du, Enter zeigt Details zur Kartenmitte.',
    ways: 'Routen',
    days: 'Dichte',
    points: 'Punkte',
    places: 'Orte',
    nights: 'Nächte',
    nearer: 'Vergrößern',
    farther: 'Verkleinern',
    passed: 'Tage, an denen du hier warst',
    passedOn: (n) => `Du warst an ${many(n, 'Tag', 'Tagen')} hier`,
    firstOn: (day) => `Erster Besuch: ${day}.`,
    never: 'Keine Daten für diesen Standort',
    period: 'Zeitraum der Karte',
    drag: 'Zeitraum per Ziehen wählen',
    noStreets: 'Keine Straßenkarte für dieses Gebiet.',
    addStreets: 'Straßenkarte hinzufügen',
    simple: 'Vereinfachte Karte, weil WebGL 2 in diesem Browser nicht verfügbar ist.',
    loading: 'Karte wird geladen …',
    failed: 'Ein Teil der Karte konnte nicht geladen werden.',
  },

  trips: {
    since: (n, year) => `${many(n, 'Reise', 'Reisen')} seit ${year}`,
    sort: 'Sortieren nach',
    newest: 'Neueste zuerst',
    longest: 'Längste zuerst',
    farthest: 'Weiteste zuerst',
    none: 'Noch keine Reisen',
    noneText: 'Hier erscheinen Übernachtungen außerhalb deines Wohnorts.',
    map: 'Karte aller Reisen.',
  },

  trip: {
    before: 'Vorherige Reise',
    next: 'Nächste Reise',
    summary: (nights, towns, ways) => `${many(nights, 'Nacht', 'Nächte')}${towns > 1 ? ` in ${spelled(towns)} Städten` : ''}${ways.length ? `, ${list(ways)}` : ''}.`,
    by: (metres, mode) =>
      `${distanceText(metres)} ${{ walk: 'zu Fuß', run: 'gelaufen', cycle: 'mit dem Fahrrad', car: 'mit dem Auto', bus: 'mit dem Bus', train: 'mit dem Zug', ferry: 'mit der Fähre', plane: 'mit dem Flugzeug' }[mode]}`,
    from: (town, length) => `aus ${town}, ${length}`,
    back: 'Wieder zu Hause',
    days: 'Tag für Tag',
    map: 'Karte dieser Reise.',
    unknown: 'Reise nicht gefunden',
    all: 'Alle Reisen',
  },

  places: {
    count: (places, towns) => `${many(places, 'Ort', 'Orte')} in ${many(towns, 'besuchter Stadt', 'besuchten Städten')}`,
    sort: 'Sortieren nach',
    visited: 'Meiste Besuche',
    time: 'Längste Dauer',
    latest: 'Zuletzt besucht',
    byName: 'Name',
    others: 'Andere Städte',
    visits: (n) => many(n, 'Besuch', 'Besuche'),
    places: (n) => many(n, 'Ort', 'Orte'),
    more: (n) => `${many(n, 'weiterer Ort', 'weitere Orte')}`,
    filter: 'Ort suchen',
    none: 'Noch keine Orte',
    noneText: 'Hier erscheinen Orte, an denen du dich aufgehalten hast.',
    map: 'Karte deiner Orte.',
    unnamed: (n) => `${many(n, 'unbenannter Ort', 'unbenannte Orte')}`,
    name: 'Benennen',
    nameLabel: 'Name des Ortes',
    named: (n) => `${many(n, 'Ort', 'Orte')} benannt`,
  },

  year: {
    all: 'Alle Jahre',
    print: 'Drucken',
    picture: 'Als Bild speichern',
    homeIn: (towns) => `Du hast in ${list(towns.map((t) => `*${t}*`))} gewohnt`,
    timesIn: (town, times) => `warst ${times === 1 ? 'einmal' : times > 12 ? `${count(times)}-mal` : `${spelled(times)}mal`} in *${town}*`,
    nightsIn: (country, nights, town, inTown) => `Du hast ${many(nights, 'Nacht', 'Nächte')} in ${country} verbracht${town ? `, ${spelled(inTown ?? 0)} davon in *${town}*` : ''}`,
    christmas: (town) => `An Weihnachten warst du in *${town}*`,
    and: ' und ',
    more: (metres, year) => `${distanceText(metres)} mehr als ${year}`,
    less: (metres, year) => `${distanceText(metres)} weniger als ${year}`,
    travelled: 'zurückgelegt',
    towns: (n, slept) => `${n === 1 ? 'Stadt' : 'Städte'} ${slept ? 'mit Übernachtung' : 'besucht'}`,
    onlyEntries: 'Andere Aktivität',
    countries: (n) => (n === 1 ? 'Land' : 'Länder'),
    noRoutes: 'In diesem Jahr wurden keine Wege aufgezeichnet.',
    daysEach: 'Tage pro Stadt',
    nightsEach: 'Nächte pro Stadt',
    records: (n, years) => `Darunter ${many(n, 'Rekord', 'Rekorde')} aus ${count(years)} Jahren`,
    bestDays: 'Höhepunkte',
    farthest: 'Am weitesten von zu Hause',
    walked: 'Längste Strecke zu Fuß',
    new_places: 'Meiste neue Orte an einem Tag',
    weekends: 'Meiste Wochenenden in einer Stadt',
    unknown: 'Keine Daten für dieses Jahr',
    ribbon: 'Deine Übernachtungen in diesem Jahr',
    globe: 'Globus mit den Reisen dieses Jahres.',
    saved: 'Bild gespeichert',
  },

  periods,

  memories: {
    otherYears: (date) => `${date} in anderen Jahren`,
    yearsAgo: (n, isExact) => `${isExact ? 'Heute' : 'Diese Woche'} vor ${n === 1 ? 'einem Jahr' : `${count(n)} Jahren`}`,
    trips: 'Reisen',
    all: (n) => `Alle ${count(n)}`,
    years: 'Jahre',
    places: 'Orte',
    none: 'Keine Daten zu diesem Datum in anderen Jahren.',
  },

  place: {
    in: (town) => `Ort in ${town}`,
    rename: 'Umbenennen',
    renamed: (name) => `Umbenannt in ${name}`,
    visits: 'Alle Besuche',
    every: 'Besuche nach Jahr',
    hours: 'Typische Zeiten',
    hoursLabel: 'Wie oft du hier warst, nach Wochentag und Stunde',
    once: (date, length) => `Ein Besuch am ${date}, Dauer ${length}.`,
    summary: (n, since, weekday, length, last) =>
      `${many(n, 'Besuch', 'Besuche')} seit ${since}, ${weekday === undefined ? '' : `meist ${WEEKDAYS[weekday]}, `}typische Dauer ${length}. Letzter Besuch: ${last}.`,
    open: 'Öffnen',
    map: 'Karte deiner Routen zu diesem Ort.',
    unknown: 'Ort nicht gefunden',
    all: 'Alle Orte',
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
