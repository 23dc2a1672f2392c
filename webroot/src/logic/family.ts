import { w } from '../words'
import { FRESH } from './live'
import { locale } from '../words/locale'

const UNITS = [['day', 86_400], ['hour', 3600], ['minute', 60]] as const

/** Whether a position of this age no longer says where somebody is. */
export const isStale = (ageSeconds: number): boolean => ageSeconds * 1000 >= FRESH

/** An age in its largest unit: just now, 5 minutes ago, 3 days ago. */
export function ageText(seconds: number): string {
  const unit = UNITS.find(([, size]) => seconds >= size)
  return unit ? new Intl.RelativeTimeFormat(locale.tag).format(-Math.floor(seconds / unit[1]), unit[0]) : w.live.justNow
}

/** The first letters of the first and last word of a name. */
export function initialsOf(name: string): string {
  const [first = '', ...others] = name.split(' ').flatMap((word) => /\p{L}\p{M}*/u.exec(word)?.[0] ?? [])
  return (first + (others.at(-1) ?? '')).toLocaleUpperCase(locale.tag)
}

/** Which of the ten town colours an account has. It is the same for every viewer. */
export const hueOf = (account: number): number => (account - 1) % 10
