import { expect, test } from 'vitest'
import { describeOrder, formatBookedPeriod } from './orders'

test('a booking has its type and its price without a sign', () => {
  expect(describeOrder({ bookingType: 'flight', amount: '240.00', currency: 'EUR' })).toBe('Flight · €240.00')
  expect(describeOrder({ bookingType: 'other', reference: 'A1' })).toBe('')
})

test('its times are shown as they are written', () => {
  expect(formatBookedPeriod({ localStart: '2027-03-04T20:15', localEnd: '2027-03-05' })).toMatch(/4.*(20|8):15.* – [^:]*5[^:]*$/)
  expect(formatBookedPeriod({})).toBe('')
})
