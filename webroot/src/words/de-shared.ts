import { plural } from './format'
import type { shared as en } from './en-shared'

export const shared: typeof en = {
  untitled: { day: 'Ein geteilter Tag', trip: 'Eine geteilte Reise', live: 'Live-Standort' },
  map: 'Karte der geteilten Orte. Verschiebe sie mit den Pfeiltasten und zoome mit Plus und Minus.',
  loading: 'Wird geladen …',
  showAll: 'Alles zeigen',
  allDays: 'Alle Tage',
  stay: 'Aufenthalt',
  photoCount: (n) => plural(n, 'Foto'),
  photos: 'Fotos',
  photo: (when) => `Foto vom ${when}`,
  photoFailed: 'Dieses Foto konnte nicht geladen werden.',
  empty: 'Für diesen Zeitraum gibt es nichts zu zeigen.',
  expires: (when) => `Dieser Link läuft am ${when} ab.`,
  updated: (age) => `Aktualisiert ${age}`,
  accuracy: (distance) => `Auf ${distance} genau`,
  position: 'Letzter Standort',
  follow: 'Dem Standort folgen',
  noPosition: 'Zurzeit ist kein Standort verfügbar. Diese Seite aktualisiert sich automatisch.',
  offline: 'Der Server ist nicht erreichbar. Die Anzeige ist möglicherweise veraltet.',
  retry: 'Erneut versuchen',
  password: {
    title: 'Dieser Link braucht ein Passwort',
    text: 'Frag die Person, die dir den Link geschickt hat.',
    label: 'Passwort',
    open: 'Öffnen',
    wrong: 'Falsches Passwort. Versuche es noch einmal.',
    wait: (time) => `Zu viele Versuche. Versuche es in ${time} noch einmal.`,
  },
  problems: {
    missing: { title: 'Dieser Link ist unvollständig', text: 'Der Teil nach dem # fehlt. Kopiere den ganzen Link oder lass ihn dir noch einmal schicken.' },
    unknown: { title: 'Dieser Link ist nicht verfügbar', text: 'Er wurde widerrufen oder nicht vollständig kopiert. Bitte die Person, die ihn geschickt hat, um einen neuen.' },
    expired: { title: 'Dieser Link ist abgelaufen', text: 'Bitte die Person, die ihn geschickt hat, um einen neuen.' },
    limited: { title: 'Zu viele Anfragen', text: 'Diese Seite versucht es gleich automatisch noch einmal.' },
    unavailable: { title: 'Der Server ist nicht erreichbar', text: 'Prüfe deine Verbindung. Diese Seite versucht es automatisch noch einmal.' },
  },
}
