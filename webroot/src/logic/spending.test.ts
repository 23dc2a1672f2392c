import { expect, test } from 'vitest'
import type { ListedBooking, PaymentLinks } from '../api/spending'
import { findNextBooking, formatSum, listReceiptChoices, listRoleChoices } from './spending'

const other = { id: 'b', date: '2024-04-02', counterparty: 'Zara', account: 'Card', amount: '-30.00', currency: 'EUR' }
const refund: PaymentLinks = { role: 'refund', other, refunds: [], corrected: [], candidates: { transfers: [other], refunded: [other], receipts: [], places: [] } }

test('a sum has no sign', () => {
  expect(formatSum({ amount: '1200', currency: 'JPY' })).toMatch(/^\D*¥1,200$/)
})

test('the present role comes first and is not offered again', () => {
  const choices = listRoleChoices('a', refund, true).map(({ corrections }) => corrections.map(({ kind, link, other }) => [kind, link, other].join(' ').trim()))
  expect(choices).toEqual([[], ['unlink-payment transfer', 'unlink-payment refund'], ['link-payment transfer b'], ['link-payment transfer']])
  expect(listReceiptChoices('a', refund)).toEqual([{ label: 'No receipt', corrections: [] }])
})

test('the next booking is confirmed and has not begun', () => {
  const book = (id: string, localStart: string, status = 'confirmed'): ListedBooking => ({ id, title: '', bookingType: 'other', status, date: localStart.slice(0, 10), localStart })
  const all = [book('stay', '2027-03-02'), book('gone', '2027-03-04T08:00'), book('off', '2027-03-04T20:00', 'cancelled'), book('next', '2027-03-04')]
  expect(findNextBooking(all, '2027-03-04T09:00')?.id).toBe('next')
})
