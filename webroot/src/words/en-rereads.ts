import { count, plural } from './format'

export const rereads = {
  title: 'Updating earlier imports',
  paused: 'Updating earlier imports is paused',
  progress: (done: number, total: number) => `${count(done)} of ${plural(total, 'import')} re-read with this version. Your edits are kept, and you can go on using the lake.`,
  repairing: 'Applying stricter rules for secrets and deletions. API keys and assistants wait until that is done.',
  needsYou: 'Some imports are not up to date',
  andMore: (n: number) => ` and ${count(n)} more`,
  awaited: (paths: string) => `Files are missing at ${paths}. Connect the disk and the lake goes on by itself, or import them again.`,
  gone: (names: string) => `The lake has no copy of ${names} to re-read. The records stay as they are until you import the data again.`,
  unconfirmed: (n: number) => `This version finds fewer records in ${plural(n, 'import')}, so the earlier result was kept.`,
  review: 'Review',
  offered: (n: number) => `${plural(n, 'import')} can be re-read, but not automatically.`,
  dismiss: 'Dismiss',
  automatic: 'The lake re-read these files by itself after an update.',
}
