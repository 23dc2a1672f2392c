import type { Answer, AnswerRow, HistoryQuery } from '../api/answers'
import { formatPrice } from '../logic/payments'
import { unitLength, unitName } from '../vitals/pace'
import { valueText } from '../vitals/units'
import { w } from '../words'
import type { Bound, Group, Topic, ValueOf } from '../words/answer-phrases'
import { decimal, distanceText, spanText } from '../words/format'
import { locale } from '../words/locale'
import { chooseGroupNoun, chooseTopic, isDaily } from './topics'

type Unit = NonNullable<Answer['unit']>

const DAY_SECONDS = 86_400
const MEASURE_UNITS: Record<Exclude<ValueOf<'measure'>, 'value'>, Unit> = {
  count: 'count', distance: 'm', duration: 's', days: 'day', nights: 'night', heart_rate: 'bpm', energy: 'kcal', elevation: 'm', amount: 'money',
}

/** A limit comes without its unit, also in a question that has no answer. Any other series is a phase of sleep. */
const SERIES_UNITS: Record<string, Unit> = {
  steps: 'count', floors: 'count', weight: 'kg', height: 'm', distance: 'm', altitude: 'm', heart_rate: 'bpm', resting_heart_rate: 'bpm', heart_rate_variability: 'ms',
  active_energy: 'kcal', resting_energy: 'kcal', total_energy: 'kcal', body_fat: '%', blood_oxygen: '%', battery: '%', body_temperature: '°C', temperature: '°C',
  systolic_pressure: 'mmHg', diastolic_pressure: 'mmHg', blood_glucose: 'mmol/L', power: 'W', speed: 'm/s', cadence: '1/min', respiration: '1/min',
}

export function countNoun(value: number, noun: Topic | Group): string {
  const number = decimal(value, value < 1 ? 2 : value < 100 ? 1 : 0)
  return `${number} ${w.answers.nouns[noun][number === '1' ? 0 : 1]}`
}

/** Keeps a decimal for longer than other pages do, so that the longest runs can be told apart. */
export const formatDistance = (metres: number): string => (metres < 1000 || metres > 200_000 ? distanceText(metres) : `${decimal(metres / unitLength(), 1)}\u00a0${unitName()}`)

/** The exact amount of a row that is about money, and otherwise nothing. */
export const formatRowPrice = ({ amount, currency }: AnswerRow): string => (amount && currency ? formatPrice(amount, currency) : '')

function formatValue(query: HistoryQuery, unit: Unit, value: number): string {
  const { subject, operation, measure, by, kind = '' } = query
  if (unit === 'count') return countNoun(value, subject === 'countries' ? 'country' : operation === 'count' && by ? chooseGroupNoun(query, by) : chooseTopic(query))
  if (unit === 'money') return formatPrice(String(value), query.currency)
  if (unit === 'day' || unit === 'night') return countNoun(value, unit)
  if (unit === 's' && subject === 'homes') return countNoun(value / DAY_SECONDS, 'day')
  if (unit === 's') return value < 60 ? `${decimal(value, 0)}\u00a0s` : spanText(value * 1000)
  if (unit === 'bpm') return valueText({ kind: 'heart_rate', unit: '1/min' }, value)
  return unit === 'm' && subject !== 'health' && measure !== 'elevation' ? formatDistance(value) : valueText({ kind, unit }, value)
}

/** A value of the answer with its unit. Money is shown exactly, and once for each currency. */
export function formatAmount({ unit = 'count', interpretation, amounts }: Pick<Answer, 'unit' | 'interpretation' | 'amounts'>, value: number): string {
  return amounts ? new Intl.ListFormat(locale.tag).format(amounts.map(({ amount, currency }) => formatPrice(amount, currency))) : formatValue(interpretation, unit, value)
}

/** The value of a row with its unit. */
export const formatRow = ({ unit = 'count', interpretation }: Pick<Answer, 'unit' | 'interpretation'>, row: AnswerRow): string =>
  formatRowPrice(row) || formatValue(interpretation, unit, row.value ?? 0)

/**
 * Limits are included, so "over" and "under" arrive a hundredth, or for whole numbers one, beyond the number.
 * "At least 4" is left as it is, but "at least 10,001" was "over 10,000".
 */
function readLimit(limit: number, isMin: boolean, isWhole: boolean): [Bound, number] {
  const step = isMin ? 1 : -1
  const excluded = isMin ? 'over' : 'under'
  if ((Math.round(100 * limit) - step) % 100 === 0) return [excluded, Math.round(limit)]
  if (isWhole && limit > 1 && (limit - step) % 10 === 0) return [excluded, limit - step]
  return [isMin ? 'atLeast' : 'atMost', limit]
}

/** The minimum and maximum of a question, such as "over 10 km". It is empty without them. */
export function describeRange(query: HistoryQuery): string {
  const { min, max, kind = '', bounded = isDaily(query) && kind ? 'value' : 'count' } = query
  const unit = bounded === 'value' ? (SERIES_UNITS[kind] ?? 's') : MEASURE_UNITS[bounded]
  // A limit of whole kilometres was asked in kilometres, also by someone who prefers miles.
  const isKilometres = (value: number) => (bounded === 'distance' || kind === 'distance') && value > 0 && value % 1000 === 0
  const format = (value: number) => (isKilometres(value) ? `${decimal(value / 1000, 0)}\u00a0km` : formatValue({ ...query, operation: 'total', measure: bounded }, unit, value))
  if (min !== undefined && min === max) return w.answers.conditions.exactly(format(min))
  const [lower = '', upper = ''] = [min, max].map((limit, i) => {
    if (limit === undefined) return ''
    const [bound, value] = readLimit(limit, i === 0, ['count', 'day', 'night'].includes(unit))
    return `${w.answers.conditions.bounds[bound]} ${format(value)}`
  })
  return lower && upper ? w.answers.conditions.bothBounds(lower, upper) : lower || upper
}
