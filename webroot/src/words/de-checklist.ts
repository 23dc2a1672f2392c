import type { checklist as english } from './en-checklist'

export const checklist: typeof english = {
  title: 'Erste Schritte',
  progress: (done, all) => `${done} von ${all} erledigt`,
  steps: {
    profile: { name: 'Name und Passwort wählen', text: 'Damit meldest du dich auf jedem Gerät an.' },
    name: { name: 'Namen wählen', text: 'Er erscheint im Menü.' },
    password: { name: 'Passwort wählen', text: 'Damit meldest du dich auf jedem Gerät an.' },
    files: { name: 'Dateien importieren', text: 'Exporte, Fotos und Dokumente.' },
    phone: { name: 'Mit dem Handy aufzeichnen', text: 'Neue Tage kommen dann von selbst.' },
    connections: { name: 'E-Mails und Kalender abrufen', text: 'Neues kommt jede Stunde an.' },
    backup: { name: 'Auf ein anderes Laufwerk sichern', text: 'Wähle ein Laufwerk oder einen Bucket und bewahre den Schlüssel auf.' },
  },
  immich: 'Fotos in Immich?',
  done: 'erledigt',
  dismiss: 'Checkliste ausblenden',
  dismissed: 'Checkliste ausgeblendet. In den Einstellungen kannst du sie wieder einblenden.',
  isDismissed: 'Die Checkliste ist ausgeblendet.',
  isFinished: 'Du hast alle Schritte erledigt.',
  show: 'Checkliste einblenden',
}
