import type { Schemas } from '../schema'
import { getJson } from './http'
import { query } from './lake'

export type Spending = Schemas['Spending']
export type PaymentLinks = Schemas['PaymentLinks']
export type PaymentPlace = Schemas['PaymentPlace']
export type LinkedPayment = Schemas['LinkedPayment']
export type LinkedReceipt = Schemas['LinkedReceipt']
export type ListedBooking = Schemas['ListedBooking']

/** The day `to` is not included. A trip has only the expenses with a place. */
export interface SpendingFilter {
  from?: string
  to?: string
  trip?: 'true'
  place?: string
}

export const addUpSpending = (filter: SpendingFilter, limit: number, zone: string, signal: AbortSignal) => getJson<Spending>(`/api/spending${query({ ...filter, limit, zone })}`, signal)

export const readPaymentLinks = (id: string, zone: string, signal: AbortSignal) => getJson<PaymentLinks>(`/api/payments/${encodeURIComponent(id)}/links${query({ zone })}`, signal)

export const listBookings = (days: { from: string; to?: string }, zone: string, signal: AbortSignal) => getJson<Schemas['BookingList']>(`/api/bookings${query({ ...days, zone, limit: 1000 })}`, signal)
