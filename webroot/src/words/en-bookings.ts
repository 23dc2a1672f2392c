/** Bookings and orders on a day and in search. */
export const bookings = {
  types: { flight: 'Flight', train: 'Train', bus: 'Bus', lodging: 'Accommodation', event: 'Event', restaurant: 'Restaurant', car: 'Rental car' } as Record<string, string>,
}

/** The guides of Add data to orders and passes. */
export const bookingGuides = {
  amazon: {
    name: 'Amazon orders',
    steps: [
      'On Amazon, open *Your Account* › *Request your data*.',
      'Choose *Your Orders*, submit the request, and confirm it in the email that Amazon sends.',
      'When a second email arrives, download the zip file and drop it here.',
    ],
    about: 'Takes from hours to several days. Cancelled items, addresses and payment methods are left out of the orders. The other tables of the export are kept as documents.',
  },
  wallet: {
    name: 'Bookings and Wallet passes',
    steps: ['Import your emails. Bookings and orders are read from those that have markup or an attached pass.', 'For a pass that did not come by email, drop its *.pkpass* file here.'],
    about: 'Many senders add no markup, and their emails give no booking. Barcodes and links that manage a booking are not stored with it.',
  },
}
