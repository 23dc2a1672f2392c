/** How this person writes numbers, dates, distances and times. It is set once, before anything is shown. */
interface Locale {
  /** BCP 47 tag, such as `en-GB`. */
  tag: string
  miles: boolean
  /** Whether the clock has twelve hours. */
  hour12: boolean
  /** Day on which the week begins: 0 for Sunday, 1 for Monday, 6 for Saturday. */
  firstWeekday: number
}

/** What the person chose in the settings; the rest follows their browser. */
export type Choices = Partial<Omit<Locale, 'tag'>> & { language?: string }

export let locale: Locale = { tag: 'en-GB', miles: false, hour12: false, firstWeekday: 1 }

/** The languages in which the page has its words. */
const LANGUAGES = ['en', 'de'] as const

const MILES = new Set(['US', 'GB', 'LR'])
const SUNDAY = new Set(['US', 'CA', 'MX', 'BR', 'JP', 'IN', 'IL', 'ZA', 'KR', 'TW', 'HK', 'PH', 'CO', 'PE'])
const SATURDAY = new Set(['EG', 'AE', 'IR', 'DZ', 'IQ', 'JO', 'KW', 'QA', 'SD'])

/**
 * The locale of a browser with these languages, first choice first, and of somebody who chose this. The language is one that the page
 * speaks; the rest follows the country: a German who reads English still has kilometres.
 */
export function localeOf(languages: readonly string[], choices: Choices = {}): Locale {
  const speaks = (l: string) => (choices.language ? l.startsWith(choices.language) : LANGUAGES.some((known) => l.startsWith(known)))
  const spoken = languages.find(speaks)
  const home = spoken || !choices.language ? (languages[0] ?? 'en-GB') : choices.language
  const region = new Intl.Locale(home).maximize().region ?? 'GB'
  const tag = `${new Intl.Locale(spoken ?? choices.language ?? 'en').language}-${region}`
  const hours = new Intl.DateTimeFormat(home, { hour: 'numeric' }).resolvedOptions().hourCycle
  return {
    tag,
    miles: choices.miles ?? MILES.has(region),
    hour12: choices.hour12 ?? (hours === 'h12' || hours === 'h11'),
    firstWeekday: choices.firstWeekday ?? (SUNDAY.has(region) ? 0 : SATURDAY.has(region) ? 6 : 1),
  }
}

export function setLocale(l: Locale): void {
  locale = l
}
