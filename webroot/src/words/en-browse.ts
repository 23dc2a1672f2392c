import { plural } from './format'

/** The page for music, films and other topics. */
export const browse = {
  topics: { music: 'Music', films: 'Films and videos', web: 'Web history', posts: 'Posts', notes: 'Notes', appointments: 'Appointments', tasks: 'Tasks', purchases: 'Purchases', apps: 'App activity' },
  counts: {
    music: (n: number) => plural(n, 'play', 'plays'),
    films: (n: number) => plural(n, 'viewing', 'viewings'),
    web: (n: number) => plural(n, 'page or search', 'pages and searches'),
    posts: (n: number) => plural(n, 'post', 'posts'),
    notes: (n: number) => plural(n, 'note', 'notes'),
    appointments: (n: number) => plural(n, 'appointment', 'appointments'),
    tasks: (n: number) => plural(n, 'task', 'tasks'),
    purchases: (n: number) => plural(n, 'purchase', 'purchases'),
    apps: (n: number) => plural(n, 'app activity', 'app activities'),
  },
  lists: { artists: 'Top artists', tracks: 'Top tracks', shows: 'Top podcasts and audiobooks', titles: 'Top films and series', channels: 'Top channels', sites: 'Top websites', searches: 'Top searches' },
  chart: 'Over time',
  top: 'Top lists',
  filters: 'Filters',
  oneName: 'One name',
  undated: 'Without a date',
  indexing: 'The latest data is still being counted…',
  recurring: 'A recurring appointment counts once, on its first date.',
  none: 'There is nothing here yet.',
  noneFiltered: 'Nothing matches these filters.',
  tooMany: (list: string) => `${list}: there are too many different names. Choose a shorter period.`,
}
