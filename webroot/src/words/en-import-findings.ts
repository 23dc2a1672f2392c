import { bytes, count, plural } from './format'

const needed = (names: string, n: number): string => `${names} ${n === 1 ? 'is' : 'are'} still needed`
const them = (n: number): string => (n === 1 ? 'it' : 'them')

export const importFindings = {
  title: 'Most of this data was not understood.',
  state: 'Mostly not understood',
  found: (found: string) => `The import found ${found}.`,
  countsDiffer: 'The archive’s own counts differ.',
  notUnderstood: (archive: string) => `Most of the data in ${archive} is in unknown formats.`,
  explain: (size: number, all: number) =>
    `${bytes(size)} of ${bytes(all)} of structured data can only be kept as plain documents. Keep the original files, so that a later version can re-read them. The largest are:`,
  differs: (element: string, declared: number, found: number) => `The archive’s own count of ${element} is ${count(declared)}, but its files have ${count(found)}.`,
  matches: (counts: { element: string; found: number }[]) => `These match the archive’s own counts: ${counts.map((c) => `${c.element} ${count(c.found)}`).join(', ')}.`,
  inputs: {
    kept: (names: string, n: number) => `The lake has its own copy of ${names}. You can now delete the ${n === 1 ? 'download' : 'downloads'}.`,
    copying: (names: string, n: number) => `${needed(names, n)} until the lake has copied ${them(n)}.`,
    declined: (names: string, n: number) => `${needed(names, n)}, because you chose to keep no copy.`,
    'no-space': (names: string, n: number) => `${needed(names, n)}, because the disk or the quota has no room for a copy. The lake copies ${them(n)} once there is room.`,
    missing: (names: string, n: number) => `The lake could not find or read ${names} to make a copy. Import ${them(n)} again.`,
    changed: (names: string, n: number) => `${names} changed after the import, so the lake has no copy. Import ${them(n)} again to keep one.`,
    folder: (names: string, n: number) => `${needed(names, n)}, because folders are not copied. Backups include ${n === 1 ? 'its' : 'their'} photos, videos, emails and the documents that the lake can open, but no other files.`,
  },
  noCopies: 'No copies of its files are kept.',
  statement: {
    ask: (file: string) => `Is ${file} a bank statement?`,
    change: 'Change the columns and options',
    explain: 'Check what its columns mean. Later files with the same header are read in the same way.',
    unused: 'Not used',
    roles: {
      booked: 'Booking day', paid: 'Day of payment', time: 'Time of day', zone: 'Time zone', amount: 'Amount, negative if spent', debit: 'Money out', credit: 'Money in',
      sign: 'Debit or credit', fee: 'Fee', currency: 'Currency', counterparty: 'Payee or counterparty', payer: 'Payer', text: 'Text', type: 'Type', status: 'Booked or pending',
      id: 'Unique ID', account: 'Your account', balance: 'Balance', 'original-amount': 'Original amount', 'original-currency': 'Original currency',
    },
    incomplete: 'Choose a column for the booking day, and one for the amount or for money out.',
    preview: 'The first rows would be read like this:',
    result: (payments: number, rejected: number) => `The file has ${plural(payments, 'payment')}.${rejected ? ` ${plural(rejected, 'row')} would be rejected.` : ''}`,
    confirm: 'Import as payments',
  },
}
