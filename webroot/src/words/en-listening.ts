import { count, plural, spanText } from './format'

/** Listening sessions, and the most played artists and tracks. */
export const listening = {
  title: 'Listening',
  lists: { artists: 'Top artists', tracks: 'Top tracks', shows: 'Podcasts and audiobooks' },
  total: (plays: number, ms: number, isPartial: boolean) => `${plural(plays, 'play')}${ms ? `, ${isPartial ? 'at least ' : ''}${spanText(ms)}` : ''}.`,
  skipped: (n: number) => `Not counted: ${plural(n, 'play')} of under 30 seconds.`,
  plays: (n: number) => plural(n, 'play'),
  all: 'All plays',
  more: 'Show more',
  fewer: 'Show less',
  retry: 'Try again',
  session: (ms: number, plays: number, names: string[], others: number) =>
    `${plural(plays, 'play')} in ${spanText(ms)}${names.length ? `: ${names.join(', ')}` : ''}${others ? ` and ${count(others)} more` : ''}`,
  example: (town: string): [query: string, meaning: string] => [`what did I listen to in ${town}`, 'Your top artists there'],
  artist: 'Artist',
  preview: 'preview',
  profile: (name: string) => `profile ${name}`,
  profiles: {
    title: 'Netflix profiles',
    question: 'Which Netflix profile is yours?',
    help: 'Your days show only the plays that you choose. Search still finds all of them.',
    all: 'All of them',
    previews: 'Trailers and previews',
    saved: 'Your choice was saved.',
    needsOne: 'At least one profile must stay on.',
    listed: (names: string[], previews: boolean) => `Netflix profiles shown: *${names.join(', ') || 'all'}*${previews ? ', with previews' : ''}`,
  },
}
