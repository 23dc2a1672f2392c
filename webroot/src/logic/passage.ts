import type { Span } from '../api/search'

/** A shorter part of a passage could match by chance. */
const MIN_PART = 24
const WORD = /[\p{L}\p{N}]+/gu

const lettersOf = (text: string): string => (text.match(WORD) ?? []).join('')

/** The offset in a text of one of its letters and digits, which are counted from 0. */
function findLetter(text: string, letter: number): number {
  let before = 0
  for (const { 0: word, index } of text.matchAll(WORD)) {
    if (before + word.length > letter) return index + letter - before
    before += word.length
  }
  return text.length
}

/**
 * Finds a quoted passage in the text that a viewer shows. Only letters and digits are compared, because the viewer may
 * lay out the text differently. If the whole passage is not there, its longest beginning is.
 */
export function findPassage(text: string, passage: string | undefined): Span | undefined {
  const wanted = lettersOf(passage ?? '')
  const letters = wanted && lettersOf(text)
  for (let length = wanted.length; length >= Math.min(MIN_PART, wanted.length || 1); length--) {
    const at = letters.indexOf(wanted.slice(0, length))
    if (at < 0) continue
    const [start, end] = [findLetter(text, at), findLetter(text, at + length - 1) + 1]
    const opening = /[^\s\p{L}\p{N}.]*$/u.exec(text.slice(Math.max(0, start - 3), start))?.[0] ?? ''
    const closing = /^(?: ?[\p{Sc}%•]|[^\s\p{L}\p{N}])*/u.exec(text.slice(end, end + 6))?.[0] ?? ''
    return [start - opening.length, end + closing.length]
  }
  return undefined
}
