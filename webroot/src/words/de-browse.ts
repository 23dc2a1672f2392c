import type { browse as english } from './en-browse'
import { plural } from './format'

export const browse: typeof english = {
  topics: { music: 'Musik', films: 'Filme und Videos', web: 'Webverlauf', posts: 'Beiträge', notes: 'Notizen', appointments: 'Termine', tasks: 'Aufgaben', purchases: 'Käufe', apps: 'App-Aktivität' },
  counts: {
    music: (n: number) => plural(n, 'Wiedergabe', 'Wiedergaben'),
    films: (n: number) => plural(n, 'Wiedergabe', 'Wiedergaben'),
    web: (n: number) => plural(n, 'Seite oder Suchanfrage', 'Seiten und Suchanfragen'),
    posts: (n: number) => plural(n, 'Beitrag', 'Beiträge'),
    notes: (n: number) => plural(n, 'Notiz', 'Notizen'),
    appointments: (n: number) => plural(n, 'Termin', 'Termine'),
    tasks: (n: number) => plural(n, 'Aufgabe', 'Aufgaben'),
    purchases: (n: number) => plural(n, 'Kauf', 'Käufe'),
    apps: (n: number) => plural(n, 'App-Aktivität', 'App-Aktivitäten'),
  },
  lists: { artists: 'Top-Künstler', tracks: 'Top-Titel', shows: 'Top-Podcasts und -Hörbücher', titles: 'Top-Filme und -Serien', channels: 'Top-Kanäle', sites: 'Top-Websites', searches: 'Häufigste Suchen' },
  chart: 'Zeitverlauf',
  top: 'Ranglisten',
  filters: 'Filter',
  oneName: 'Ein Name',
  undated: 'Ohne Datum',
  indexing: 'Die neuesten Daten werden noch gezählt …',
  recurring: 'Ein Serientermin zählt einmal, an seinem ersten Datum.',
  none: 'Hier gibt es noch nichts.',
  noneFiltered: 'Zu diesen Filtern passt nichts.',
  tooMany: (list: string) => `${list}: Es gibt zu viele verschiedene Namen. Wähle einen kürzeren Zeitraum.`,
}
