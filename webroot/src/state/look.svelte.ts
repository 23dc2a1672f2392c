import type { StartPage } from '../logic/navigation'
import { type Choices, localeOf, setLocale } from '../words/locale'
import { speak } from '../words'

export type Theme = 'dark' | 'light'

const KEY = 'lake-look'

interface Chosen extends Choices {
  theme?: Theme
  startPage?: StartPage
}

function kept(): Chosen {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? '{}') as Chosen
  } catch {
    return {}
  }
}

const prefersLight = matchMedia('(prefers-color-scheme: light)')

/** How the page looks to this person in this browser: theme, language, units, clock and start page. What they did not choose follows the system. */
class Look {
  chosen = $state.raw<Chosen>(kept())
  theme = $state<Theme>('dark')

  constructor() {
    this.#paint()
    prefersLight.addEventListener('change', () => this.#paint())
  }

  /** Loads the words of the person's language. Nothing may be shown before. */
  async begin(): Promise<void> {
    const locale = localeOf(navigator.languages, this.chosen)
    setLocale(locale)
    document.documentElement.toggleAttribute('data-hour12', locale.hour12)
    await speak(locale.tag)
  }

  /** Keeps choices; undefined goes back to what the system says. Words and numbers are written anew, so the page loads again for them. */
  choose(part: { [K in keyof Chosen]?: Chosen[K] | undefined }): void {
    const next = Object.fromEntries(Object.entries({ ...this.chosen, ...part }).filter(([, v]) => v !== undefined)) as Chosen
    localStorage.setItem(KEY, JSON.stringify(next))
    this.chosen = next
    this.#paint()
    if (Object.keys(part).some((k) => k !== 'theme' && k !== 'startPage')) location.reload()
  }

  toggleTheme(): void {
    this.choose({ theme: this.theme === 'dark' ? 'light' : 'dark' })
  }

  #paint(): void {
    this.theme = this.chosen.theme ?? (prefersLight.matches ? 'light' : 'dark')
    document.documentElement.dataset['theme'] = this.theme
    document.querySelector('meta[name=theme-color]')?.setAttribute('content', getComputedStyle(document.documentElement).getPropertyValue('--ground'))
  }
}

export const look = new Look()
