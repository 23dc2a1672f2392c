import { count, plural } from './format'

export const rereads = {
  title: 'Updating earlier imports',
  paused: 'Updating earlier imports is paused',
  progress: (done: number, total: number) => `${count(done)} of ${plural(total, 'import')} re-read with this version. Your edits are kept, and you can go on using the lake.`,
  repairing: 'Applying stricter rules for secrets and deletions. API keys and assistants wait until that is done.',
  needsYou: 'Some imports are not up to date',
  missing: (names: string[], more: number) =>
    `The lake cannot find ${names.join(', ')}${more ? ` and ${plural(more, 'more file')}` : ''}. Connect the disk and it goes on by itself, or import ${names.length + more === 1 ? 'the file' : 'the files'} again.`,
  unconfirmed: (n: number) => `This version finds fewer records in ${plural(n, 'import')}, so the earlier result was kept.`,
  review: 'Review',
  offered: (n: number) => `${plural(n, 'import')} can be re-read, but not automatically: for example, the import was cancelled or its files have changed.`,
  dismiss: 'Dismiss',
  automatic: 'The lake re-read these files by itself after an update.',
}
