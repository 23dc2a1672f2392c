import type { similarMoves as en } from './en-similar-moves'
import { count, plural } from './format'

export const similarMoves: typeof en = {
  title: (n) => plural(n, 'ähnliche Strecke', 'ähnliche Strecken'),
  text: (before, after) => `Start, Ziel und Tempo stimmen überein, auf dem Hin- oder Rückweg. Auch hier „${before}“ in „${after}“ ändern?`,
  nearest: (n) => `Angezeigt werden die ${count(n)} zeitlich nächsten. Korrigiere danach eine der übrigen, um fortzufahren.`,
  inferred: 'Ein nur geschätztes Verkehrsmittel kann deiner Korrektur auch von selbst folgen.',
  apply: (n) => `${plural(n, 'Strecke', 'Strecken')} ändern`,
  changed: (n, mode) => `${plural(n, 'Strecke', 'Strecken')} geändert: ${mode}`,
}
