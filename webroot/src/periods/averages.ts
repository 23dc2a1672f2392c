import type { Point } from '../api/vitals'

/** The daily average of some months or years, and the number of days with a value. */
export function averageOf(points: Pick<Point, 'value' | 'days'>[]): Pick<Point, 'value' | 'days'> {
  const days = points.reduce((sum, point) => sum + point.days, 0)
  return { value: points.reduce((sum, point) => sum + point.value * point.days, 0) / days, days }
}
