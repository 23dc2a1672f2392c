import { w } from '../words'
import { type DayNumber, isMonthFirst, longMonthNames, today } from '../words/format'
import type { Highlighted } from './highlight'
import { startOfYear } from './life'

/** Letters that are no accented ones for Unicode, but for people who search. */
const LETTERS: Record<string, string> = { ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ß: 'ss', æ: 'ae', œ: 'oe', ı: 'i' }

/** Letters without accents, in lower case, so that "cafe" finds "Café". */
export const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().replace(/[øłđðþßæœı]/g, (l) => LETTERS[l] ?? l)

/** Unicode counts the apostrophes of names such as Hawaiʻi as letters. */
const WORD = /(?:(?![ʻʼ])[\p{L}\p{M}\p{N}])+/gu

export const wordsOf = (text: string): string[] => plain(text).match(WORD) ?? []

/** The indexes of the words that a part begins. It may run on into the following words, as "sensoji" does in "Sensō-ji". */
function findWords(words: string[], part: string): number[] {
  return words.flatMap((_, first) => {
    let [joined, end] = ['', first]
    while (joined.length < part.length && end < words.length && part.startsWith(joined)) joined += words[end++]
    return joined.startsWith(part) ? Array.from({ length: end - first }, (_, i) => first + i) : []
  })
}

/** Every word of the text begins a word of the name, or all of them together do, as "senso ji" does for "Sensoji". */
export function matches(name: string, text: string): boolean {
  const [words, asked] = [wordsOf(name), wordsOf(text)]
  const isFound = (part: string) => findWords(words, part).length > 0
  return asked.length > 0 && (asked.every(isFound) || (asked.length > 1 && isFound(asked.join(''))))
}

/** Whether two names differ at most in case, accents, spaces and punctuation. */
export const isSameName = (name: string, other: string): boolean => wordsOf(name).length > 0 && wordsOf(name).join('') === wordsOf(other).join('')

/** A name with the words marked that a text matches. */
export function highlight(name: string, text: string): Highlighted {
  const asked = wordsOf(text)
  const words = [...name.matchAll(WORD)]
  const found = [...asked, asked.join('')].flatMap((part) => findWords(words.map(([word]) => plain(word)), part))
  return { text: name, spans: words.filter((_, i) => found.includes(i)).map((word) => [word.index, word.index + word[0].length]) }
}

const DAY = 86_400_000

/** The days that a text means: a date, a month, a year, Christmas, today or yesterday. Both ends are included. */
export function daysOf(text: string, now: DayNumber = today()): { from: DayNumber; to: DayNumber }[] {
  const asked = plain(text).replace(/[.,]/g, ' ').trim().replace(/\s+/g, ' ')
  if (asked === plain(w.search.today)) return [{ from: now, to: now }]
  if (asked === plain(w.search.yesterday)) return [{ from: now - 1, to: now - 1 }]
  const day = (y: number, m: number, d: number) => {
    const at = Date.UTC(y, m, d)
    return new Date(at).getUTCMonth() === m ? [{ from: at / DAY, to: at / DAY }] : []
  }
  const iso = /^(\d{4})-(\d{1,2})(?:-(\d{1,2}))?$/.exec(asked)
  const short = /^(\d{1,2})([ /])(\d{1,2})[ /](\d{4})$/.exec(asked)
  if (iso?.[3]) return day(Number(iso[1]), Number(iso[2]) - 1, Number(iso[3]))
  if (short) {
    const [a, b] = [Number(short[1]), Number(short[3])]
    return short[2] === '/' && isMonthFirst() ? day(Number(short[4]), a - 1, b) : day(Number(short[4]), b - 1, a)
  }
  const year = Number(/\b(\d{4})\b/.exec(asked)?.[1])
  if (year && asked === String(year)) return [{ from: startOfYear(year), to: startOfYear(year + 1) - 1 }]
  const words = asked.split(' ').filter((word) => word !== String(year) && word !== 'of')
  if (year && words.join(' ') === plain(w.search.christmas)) return day(year, 11, 24)
  const dateWord = words.find((word) => /^\d{1,2}(st|nd|rd|th)?$/.test(word))
  const monthWord = words.filter((word) => word !== dateWord).join(' ')
  const month = iso ? Number(iso[2]) - 1 : longMonthNames().findIndex((m) => monthWord.length > 2 && plain(m).startsWith(monthWord))
  if (month < 0 || month > 11 || !year) return []
  const date = Number(dateWord?.replace(/\D/g, ''))
  return date ? day(year, month, date) : [{ from: Date.UTC(year, month, 1) / DAY, to: Date.UTC(year, month + 1, 0) / DAY }]
}
