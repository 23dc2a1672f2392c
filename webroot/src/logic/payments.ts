import type { Payment, PaymentAmount } from '../api/payments'
import type { Entry } from '../api/types'
import { w } from '../words'
import { type DayNumber, dayOf, isoOf } from '../words/format'
import { locale } from '../words/locale'
import { entryDay } from './entry-time'
import type { Range } from './url'

/** The currency of a statement that names none. */
const NO_CURRENCY = 'XXX'
const DECIMAL = /^-?\d+(?:\.(\d{1,20}))?$/

const formats = new Map<string, Intl.NumberFormat>()

/** Formats a decimal string with its sign and all its decimals. It never becomes a float, which would round it. */
export function formatAmount(amount: string, currency: string): string {
  const match = DECIMAL.exec(amount)
  if (!match) return amount
  const digits = match[1]?.length ?? 0
  const isCode = currency !== NO_CURRENCY && /^[A-Z]{3}$/.test(currency)
  const key = `${locale.tag} ${currency} ${digits}`
  const format = formats.get(key) ?? new Intl.NumberFormat(locale.tag, { ...(isCode && { style: 'currency', currency }), minimumFractionDigits: digits, maximumFractionDigits: digits, signDisplay: 'exceptZero' })
  formats.set(key, format)
  const text = format.format(amount as `${number}`).replace('-', '−')
  return isCode || currency === NO_CURRENCY ? text : `${text}\u00a0${currency}`
}

/** Formats a price or a sum, which has no sign. */
export const formatPrice = (amount: string, currency = NO_CURRENCY): string => formatAmount(amount, currency).replace('+', '')

export const isIncome = (amount: string): boolean => /^[0.]*[1-9]/.test(amount)

/** Formats the amount of a payment, and says if it is pending. */
export const describeAmount = ({ amount, currency, status }: PaymentAmount): string => `${formatAmount(amount, currency)}${status === 'pending' ? ` (${w.payments.pending})` : ''}`

/** Finds the days of a month such as `2024-04`. */
export function findMonthRange(month: string | undefined): Range | undefined {
  if (!month || !/^\d{4}-(0[1-9]|1[0-2])$/.test(month) || month < '0001' || month >= '9999') return undefined
  const from = `${month}-01`
  return { from, to: `${isoOf(dayOf(from) + 31).slice(0, 7)}-01` }
}

export function groupByMonth(payments: Payment[]): [month: string, payments: Payment[]][] {
  const months = new Map<string, Payment[]>()
  for (const payment of payments) {
    const month = payment.bookedOn.slice(0, 7)
    const known = months.get(month)
    if (known) known.push(payment)
    else months.set(month, [payment])
  }
  return [...months]
}

/** A day of travel overlaps the dates around it, but a payment without a time belongs only to its own. */
export const dropPaymentsOfOtherDays = (entries: Entry[], day: DayNumber, zone: string): Entry[] => entries.filter((entry) => !entry.payment || !entry.wholeDay || entryDay(entry, zone) === day)
