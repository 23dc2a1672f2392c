import type { affectedFiles as en } from './en-affected-files'
import { count } from './format'

export const affectedFiles: typeof en = {
  actions: {
    remove: 'Diese hochgeladene Datei wird entfernt. Übrige Datensätze bleiben im Lake, samt Fotos, Videos, Dokumenten und E-Mails.',
    rewrite: 'Diese hochgeladene Datei wird ohne die gelöschten Daten neu geschrieben. Der Rest bleibt erhalten.',
    keep: 'Diese hochgeladene Datei bleibt unverändert und enthält die gelöschten Daten weiterhin.',
    'keep-folder': 'Dieser hochgeladene Ordner bleibt unverändert und enthält die gelöschten Daten weiterhin.',
    external: 'Deine eigene Datei enthält die gelöschten Daten weiterhin. Sie wird nie verändert.',
  },
  lost: 'Was daraus nicht importiert wurde, geht verloren.',
  notImported: { unread: 'Nicht oder teilweise gelesene Dateien', skipped: 'Teilweise importierte Dateien', rejected: 'Abgelehnte Datensätze' },
  converted: (names, more) =>
    `Von ${names}${more ? ` und ${count(more)} weiteren` : ''} bleiben nur die übrigen Datensätze. Das ursprüngliche Format geht verloren, ebenso alles, was der Lake dort nicht gelesen hat.`,
  own: (path) => `Deine eigene Datei wird nie verändert: ${path}`,
}
