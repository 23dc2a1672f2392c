import type { navigation as english } from './en-navigation'

export const navigation: typeof english = {
  entries: { today: 'Heute', life: 'Leben', map: 'Karte', travel: 'Unterwegs', photos: 'Fotos', people: 'Personen', library: 'Archiv' },
  groups: { general: 'Allgemein', history: 'Verlauf', connections: 'Verbindungen', sharing: 'Teilen', data: 'Deine Daten', backup: 'Sicherung', account: 'Konto' },
  accountMenu: 'Kontomenü',
  signedInAs: 'Angemeldet als',
  export: 'Daten exportieren',
  invite: 'Jemanden einladen',
  administration: 'Verwaltung',
}
