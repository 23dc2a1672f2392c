import { plural, spanText } from './format'

const plays = (n: number): string => plural(n, 'Wiedergabe', 'Wiedergaben')

export const listening: typeof import('./en-listening').listening = {
  title: 'Gehört',
  lists: { artists: 'Top-Künstler', tracks: 'Top-Titel', shows: 'Podcasts und Hörbücher' },
  total: (n, ms, isPartial) => `${plays(n)}${ms ? `, ${isPartial ? 'mindestens ' : ''}${spanText(ms)}` : ''}.`,
  skipped: (n) => `Nicht gezählt: ${plays(n)} unter 30 Sekunden.`,
  plays,
  all: 'Alle Wiedergaben',
  more: 'Mehr anzeigen',
  fewer: 'Weniger anzeigen',
  retry: 'Erneut versuchen',
  session: (ms, n, names, others) =>
    `${plays(n)} in ${spanText(ms)}${names.length ? `: ${names.join(', ')}` : ''}${others ? ` und ${plural(others, 'weiterer', 'weitere')}` : ''}`,
  example: (town) => [`was habe ich in ${town} gehört`, 'Deine Top-Künstler dort'],
  artist: 'Künstler',
  preview: 'Vorschau',
  profile: (name) => `Profil ${name}`,
  profiles: {
    title: 'Netflix-Profile',
    question: 'Welches Netflix-Profil ist deins?',
    help: 'Deine Tage zeigen nur die Wiedergaben, die du auswählst. Die Suche findet weiterhin alle.',
    all: 'Alle',
    previews: 'Trailer und Vorschauen',
    saved: 'Deine Auswahl wurde gespeichert.',
    needsOne: 'Mindestens ein Profil muss eingeschaltet bleiben.',
    listed: (names, previews) => `Angezeigte Netflix-Profile: *${names.join(', ') || 'alle'}*${previews ? ', mit Vorschauen' : ''}`,
  },
}
