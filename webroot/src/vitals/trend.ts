import type { Series } from '../api/vitals'
import { w } from '../words'
import { overall, type Shown } from './period'
import { scaleOf, valueText } from './units'

/** One kind's daily average in a period, and how it differs from the period before. */
export interface Trend {
  value: string
  /** Set if all years are shown; the trend is then that of this year. */
  year?: string
  /** Unset if the period before has no data. */
  change?: { direction: 'up' | 'down' | 'same'; text: string }
}

/** The trend of a series that covers both periods, or undefined if the shown one has no data. */
export function trendOf(series: Series, shown: Shown): Trend | undefined {
  const year = shown.zoom === 'year' ? series.points.at(-1)?.date.slice(0, 4) : undefined
  const [before, from] = year ? [`${Number(year) - 1}-01-01`, `${year}-01-01`] : [shown.before, shown.from]
  const now = overall(series.points.filter((p) => p.date >= from))
  const earlier = overall(series.points.filter((p) => p.date >= before && p.date < from))
  if (!now.days) return undefined
  const trend = { value: valueText(series, now.value), ...(year && { year }) }
  if (!earlier.days) return trend
  const { factor, digits } = scaleOf(series)
  const difference = Math.abs(now.value - earlier.value)
  const isSame = series.kind === 'sleep' ? difference < 30 : difference * factor < 0.5 / 10 ** digits
  const direction = isSame ? 'same' : now.value > earlier.value ? 'up' : 'down'
  return { ...trend, change: { direction, text: w.vitals.change[direction](valueText(series, difference), w.vitals.earlier[shown.zoom]) } }
}
