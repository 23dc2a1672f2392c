import { count, plural } from './format'

/** The Sources page. */
export const coverage = {
  /** The names that differ from the server's English ones. */
  names: {} as Record<string, string>,
  title: (old: number, all: number) => (old ? `*${count(old)}* of ${plural(all, 'source')} ${old === 1 ? 'needs' : 'need'} new data.` : '*No source* needs new data.'),
  empty: 'Nothing has been imported yet.',
  states: { current: 'up to date', occasional: 'no reminders', ended: 'ended' },
  needsData: 'Needs new data',
  last: (day: string) => `Last record on ${day}`,
  synced: (day: string) => `Last synced on ${day}`,
  undated: 'Records without dates',
  wasDue: (day: string) => `Export due since ${day}`,
  span: (days: number, first: string, last: string) => (days === 1 ? `Records on ${first}.` : `Records on ${plural(days, 'day')}, from ${first} to ${last}.`),
  imported: (day: string) => `Last imported on ${day}.`,
  due: (day: string) => `Next export: ${day}.`,
  gapCount: (gaps: number) => plural(gaps, 'gap'),
  gaps: 'Gaps',
  days: (n: number) => plural(n, 'day'),
  allGaps: (n: number) => `Show all ${count(n)} gaps`,
  longestGaps: 'Show only the longest',
  refresh: 'Refresh',
  check: 'Open',
  connect: 'Connect',
  interval: 'Expect new data',
  within: (days: number) => (days ? `within ${plural(days, 'day')}` : 'never'),
  end: 'This source has ended',
  resume: 'Resume',
  ended: (name: string) => `${name} has ended. Its records stay.`,
  resumed: (name: string) => `New data is expected from ${name} again.`,
  intervalSaved: 'Interval saved.',
  listed: (ended: boolean | undefined, interval: number | undefined) =>
    [ended === undefined ? '' : ended ? 'Source ended' : 'Source resumed', interval === undefined ? '' : interval ? `New data expected within ${plural(interval, 'day')}` : 'No new data expected'].filter(Boolean).join(', '),
  reminders: 'Get reminders by email or on your phone',
  link: 'Last records and gaps of all sources',
}
