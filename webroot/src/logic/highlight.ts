import type { Span } from '../api/search'

/** Plain text, and the parts of it to emphasise. */
export interface Highlighted {
  text: string
  spans: Span[]
}

export const unmarked = (text: string): Highlighted => ({ text, spans: [] })

/** Emphasises the last occurrence of a term in a sentence. */
export function emphasise(text: string, term: string): Highlighted {
  const start = text.lastIndexOf(term)
  return { text, spans: start < 0 ? [] : [[start, start + term.length]] }
}

/** Splits a text at its spans, which may overlap or be unordered. The pieces always add up to the text. */
export function piecesOf({ text, spans }: Highlighted): { text: string; marked: boolean }[] {
  const pieces = []
  let done = 0
  for (const [start, end] of spans.toSorted((a, b) => a[0] - b[0])) {
    if (end <= Math.max(start, done)) continue
    pieces.push({ text: text.slice(done, Math.max(start, done)), marked: false }, { text: text.slice(Math.max(start, done), end), marked: true })
    done = end
  }
  return [...pieces, { text: text.slice(done), marked: false }].filter((piece) => piece.text)
}

/** Starts a text at a word at most `lead` characters before its first span, so that a clipped line still shows the match. */
export function nearFirstSpan(whole: Highlighted, lead: number): Highlighted {
  const first = Math.min(...whole.spans.map(([start]) => start))
  if (!whole.spans.length || first <= lead) return whole
  const space = whole.text.indexOf(' ', first - lead)
  const cut = space >= 0 && space < first ? space + 1 : first
  return { text: `…${whole.text.slice(cut)}`, spans: whole.spans.map(([start, end]) => [start - cut + 1, end - cut + 1]) }
}
