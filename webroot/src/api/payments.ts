import type { Schemas } from '../schema'
import { getJson } from './http'
import { query } from './lake'

export type Payment = Schemas['Payment']
export type PaymentAmount = Schemas['PaymentAmount']
export type PaymentList = Schemas['PaymentList']
export type PaymentSum = Schemas['PaymentSum']
export type PaymentTotals = NonNullable<PaymentList['totals']>

/** The ends of the period are booking days, and `to` is not included. */
export type PaymentFilter = Partial<Record<'q' | 'account' | 'from' | 'to', string | undefined>>

export const listPayments = (filter: PaymentFilter, after: string | undefined, signal: AbortSignal) => getJson<PaymentList>(`/api/payments${query({ ...filter, after })}`, signal)
