import type { LinkedPayment, LinkedReceipt, ListedBooking, PaymentLinks, PaymentPlace } from '../api/spending'
import type { Correction } from '../api/types'
import { w } from '../words'
import { clock, dayOf, shortDay, shortDayAndYear } from '../words/format'
import { townName } from '../words/towns'
import { formatAmount, formatPrice } from './payments'
import { country } from './titles'

/** One way in which a link can be set. The present one has no corrections. */
export interface LinkChoice {
  label: string
  corrections: Correction[]
}

/** The links of a payment that its form sets. */
export type LinkField = 'role' | 'place' | 'receipt'

/** The fields that say how a correction sets a link. */
export const pickLink = (edit: Record<string, unknown> = {}): Record<string, unknown> => Object.fromEntries(['kind', 'link', 'other', 'at'].map((field) => [field, edit[field] ?? '']))

export const findLinkField = (edit: Record<string, unknown>): LinkField => (edit['link'] === 'place' || edit['link'] === 'receipt' ? edit['link'] : 'role')

/** Formats an amount that has no sign. */
export const formatSum = ({ amount, currency }: { amount: string; currency: string }): string => formatPrice(amount, currency)

export const namePlace = (place: PaymentPlace): string => [place.name, place.town ? townName(place.town, place.countryCode) : country(place.countryCode)].filter(Boolean).join(', ')

export const namePayment = (one: LinkedPayment): string => [shortDayAndYear(dayOf(one.date)), one.counterparty, formatAmount(one.amount, one.currency), one.account].filter(Boolean).join(' · ')

export const nameReceipt = (one: LinkedReceipt): string => [one.title || w.payments.links.receipt, one.date && shortDayAndYear(dayOf(one.date))].filter(Boolean).join(' · ')

/** Lists what a payment can count as, beginning with what it is now. */
export function listRoleChoices(payment: string, links: PaymentLinks, isCredit: boolean): LinkChoice[] {
  const s = w.payments.links
  const plain = isCredit ? 'income' : 'expense'
  const unlinked = (isCredit ? (['transfer', 'refund'] as const) : (['transfer'] as const)).map((link): Correction => ({ kind: 'unlink-payment', payment, link }))
  const listPairs = (link: 'transfer' | 'refund', others: LinkedPayment[]) =>
    others.filter(({ id }) => links.role !== link || id !== links.other?.id).map((other): LinkChoice => ({ label: `${s.roles[link]}: ${namePayment(other)}`, corrections: [{ kind: 'link-payment', payment, link, other: other.id }] }))
  return [
    { label: s.roles[links.role] + (links.other ? `: ${namePayment(links.other)}` : ''), corrections: [] },
    ...(links.role === plain ? [] : [{ label: s.roles[plain], corrections: unlinked }]),
    ...listPairs('transfer', links.candidates.transfers),
    ...(links.role === 'transfer' ? [] : [{ label: s.transferElsewhere, corrections: [{ kind: 'link-payment', payment, link: 'transfer' } satisfies Correction] }]),
    ...listPairs('refund', links.candidates.refunded),
  ]
}

/** Lists the places that a payment can have, beginning with its present one. */
export function listPlaceChoices(payment: string, { place, candidates }: PaymentLinks): LinkChoice[] {
  const others = candidates.places.filter((one) => !place?.id || one.id !== place.id)
  return addPresent(payment, 'place', place && namePlace(place), others.map((one) => ({ label: `${namePlace(one)} · ${shortDay(dayOf(one.date))}`, corrections: [{ kind: 'link-payment', payment, link: 'place', at: one.at }] })))
}

/** Lists the receipts that a payment can have, beginning with its present one. */
export function listReceiptChoices(payment: string, { receipt, candidates }: PaymentLinks): LinkChoice[] {
  const others = candidates.receipts.filter(({ id }) => id !== receipt?.id)
  return addPresent(payment, 'receipt', receipt && nameReceipt(receipt), others.map((one) => ({ label: nameReceipt(one), corrections: [{ kind: 'link-payment', payment, link: 'receipt', other: one.id }] })))
}

function addPresent(payment: string, link: 'place' | 'receipt', present: string | undefined, others: LinkChoice[]): LinkChoice[] {
  const none = w.payments.links.none[link]
  return present ? [{ label: present, corrections: [] }, { label: none, corrections: [{ kind: 'unlink-payment', payment, link }] }, ...others] : [{ label: none, corrections: [] }, ...others]
}

/** Formats the start of a booking as its sender wrote it, and its last day if that is a later one. */
export function formatBookedTime({ date, localStart = '', localEnd = '' }: ListedBooking): string {
  if (!date) return ''
  const start = shortDayAndYear(dayOf(date)) + (localStart.includes('T') ? `, ${clock(`${localStart}Z`, 'UTC')}` : '')
  return dayOf(localEnd) > dayOf(date) ? `${start} – ${shortDay(dayOf(localEnd))}` : start
}

/** Finds the first confirmed booking that has not begun at a local time such as `2027-03-04T20:15`. */
export const findNextBooking = (bookings: ListedBooking[], now: string): ListedBooking | undefined =>
  bookings.find(({ status, date = '', localStart = date }) => status !== 'cancelled' && localStart >= now.slice(0, localStart.length))
