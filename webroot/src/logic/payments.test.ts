import { expect, test } from 'vitest'
import type { Entry } from '../api/types'
import { dayOf } from '../words/format'
import { describeAmount, dropPaymentsOfOtherDays, findMonthRange, formatAmount, isIncome } from './payments'

test.each([
  ['-12.50', 'EUR', '−€12.50'],
  ['2400.00', 'EUR', '+€2,400.00'],
  ['0.00', 'EUR', '€0.00'],
  ['-0.1234', 'EUR', '−€0.1234'],
  ['12345678901234567.89', 'EUR', '+€12,345,678,901,234,567.89'],
  ['-1200.5', 'XXX', '−1,200.5'],
  ['-3', 'USDT', '−3\u00a0USDT'],
  ['much', 'EUR', 'much'],
])('%s %s is shown as %s', (amount, currency, text) => expect(formatAmount(amount, currency)).toBe(text))

test('a pending payment is marked', () => expect(describeAmount({ amount: '-3.20', currency: 'EUR', status: 'pending' })).toBe('−€3.20 (pending)'))

test('only an amount above zero is income', () => expect(['0.01', '10', '0.00', '-0.01'].map(isIncome)).toEqual([true, true, false, false]))

test('a month ends where the next one begins', () => {
  expect(['2024-02', '2024-12'].map(findMonthRange)).toEqual([{ from: '2024-02-01', to: '2024-03-01' }, { from: '2024-12-01', to: '2025-01-01' }])
  expect(['2024-13', 'May', undefined].map(findMonthRange)).toEqual([undefined, undefined, undefined])
})

test('a payment without a time is only on its booking day', () => {
  const payment = { amount: '-1.00', currency: 'EUR', status: 'booked' } as const
  const entries = ['02', '03'].map((day): Entry => ({ id: day, kind: 'payment', start: Date.parse(`2024-04-${day}T00:00-07:00`), wholeDay: true, payment, sources: [] }))
  expect(dropPaymentsOfOtherDays(entries, dayOf('2024-04-03'), 'America/Los_Angeles').map(({ id }) => id)).toEqual(['03'])
})
