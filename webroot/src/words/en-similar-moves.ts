import { count, plural } from './format'

export const similarMoves = {
  title: (n: number) => plural(n, 'similar move'),
  text: (before: string, after: string) => `The start, destination and speed match, in either direction. Change “${before}” to “${after}” here too?`,
  nearest: (n: number) => `The ${count(n)} nearest in time are shown. To continue afterwards, correct one of the others.`,
  inferred: 'If a mode was only estimated, it may follow your correction even without this.',
  apply: (n: number) => `Change ${plural(n, 'move')}`,
  changed: (n: number, mode: string) => `${plural(n, 'move')} changed: ${mode}`,
}
