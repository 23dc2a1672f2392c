import { bytes, count } from './format'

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
}
