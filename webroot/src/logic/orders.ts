import type { Entry } from '../api/types'
import { w } from '../words'
import { clock, dayOf, shortDay } from '../words/format'
import { formatPrice } from './payments'

export type OrderDetails = NonNullable<Entry['order']>

/** Formats a time as it is written, whatever the zone of the viewer is. */
const formatWritten = (time: string): string => shortDay(dayOf(time)) + (time.includes('T') ? `, ${clock(`${time}Z`, 'UTC')}` : '')

/** Names the type and the price of a booking, or the price of a purchase. */
export const describeOrder = (order: OrderDetails): string => [w.bookings.types[order.bookingType ?? ''], formatPrice(order.amount ?? '', order.currency)].filter(Boolean).join(' · ')

/** Formats the start and the end of a booking, each on the clock of its place. */
export const formatBookedPeriod = ({ localStart = '', localEnd = '' }: OrderDetails): string => [localStart, localEnd].filter((time) => !Number.isNaN(dayOf(time))).map(formatWritten).join(' – ')
