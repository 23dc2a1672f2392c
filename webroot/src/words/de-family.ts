import { plural } from './format'
import type { family as en } from './en-family'

export const family: typeof en = {
  map: 'Karte der Mitglieder, die ihren Standort teilen. Verschiebe sie mit den Pfeiltasten und zoome mit Plus und Minus.',
  teaser: 'Teile deinen aktuellen Standort mit den Mitgliedern dieses Lakes',
  intro: 'Sieh, wo die anderen Mitglieder dieses Lakes gerade sind. Nur wer den eigenen Standort teilt, sieht die anderen.',
  count: (n) => plural(n, 'Mitglied teilt', 'Mitglieder teilen'),
  showAll: 'Alle anzeigen',
  whatTitle: 'Was du teilen würdest',
  sharing: 'Du teilst deinen Standort',
  what: 'Jedes Mitglied dieses Lakes, das ebenfalls teilt, sieht deinen Namen, deinen aktuellen Standort, dessen Zeitpunkt und Genauigkeit sowie deinen Akkustand. Dein Verlauf wird nie geteilt. Du kannst das Teilen jederzeit beenden.',
  device: 'Geteiltes Gerät',
  newest: 'Mein Gerät mit dem neuesten Standort',
  noDevice: 'Keines deiner Geräte sendet seinen Standort, daher gibt es noch nichts zu teilen.',
  start: 'Meinen Standort teilen',
  stop: 'Teilen beenden',
  ownTracks: 'Solange du teilst, zeigt auch OwnTracks die Familie auf deinen eigenen Geräten, bei denen „Freunde“ eingeschaltet ist.',
  alone: 'Sonst teilt niemand. Andere Mitglieder erscheinen hier, sobald sie das Teilen auf dieser Seite einschalten.',
  invite: 'Mitglied einladen',
  you: '(du)',
  stale: 'Veraltet',
  noPosition: 'Noch kein Standort',
  hidden: 'Die Standorte sind ausgeblendet, bis der Server sie wieder bestätigt.',
}
