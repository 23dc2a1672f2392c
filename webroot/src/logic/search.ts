import { w } from '../words'
import { type DayNumber, isMonthFirst, longMonthNames, today } from '../words/format'
import type { Highlighted } from './highlight'
import { startOfYear } from './life'

/** Letters that are no accented ones for Unicode, but for people who search. */
const LETTERS: Record<string, string> = { ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ß: 'ss', æ: 'ae', œ: 'oe', ı: 'i' }

/** Letters without accents, in lower case, so that "cafe" finds "Café". */
export const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().replace(/[øłđðþßæœı]/g, (l) => LETTERS[l] ?? l)

const wordsOf = (text: string): string[] => plain(text).split(/[^\p{L}\p{N}]+/u).filter(Boolean)

/** Every word of the text begins a word of the name. */
export function matches(name: string, text: string): boolean {
  const [words, asked] = [wordsOf(name), wordsOf(text)]
  return asked.length > 0 && asked.every((part) => words.some((word) => word.startsWith(part)))
}

/** A name with the words marked that a text matches. */
export function highlight(name: string, text: string): Highlighted {
  const asked = wordsOf(text)
  const words = [...name.matchAll(/[\p{L}\p{M}\p{N}]+/gu)].filter(([word]) => asked.some((part) => plain(word).startsWith(part)))
  return { text: name, spans: words.map((word) => [word.index, word.index + word[0].length]) }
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
