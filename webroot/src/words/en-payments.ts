import { count, plural } from './format'

/** The Payments page, and payments on a day. */
export const payments = {
  count: (booked: number, pending: number) => `${plural(booked + pending, 'payment')}${pending ? `, ${count(pending)} of them pending` : ''}`,
  search: 'Search by name, purpose or amount',
  account: 'Account',
  allAccounts: 'All accounts',
  totals: 'Totals by month',
  month: 'Month',
  allMonths: 'All months',
  moneyIn: 'In',
  moneyOut: 'Out',
  net: 'Net',
  pending: 'pending',
  notAdded: 'Pending payments are not added up.',
  transfers: 'Currencies are not converted. Transfers between your own accounts count on both sides.',
  bookedOn: 'Booked on',
  original: 'Original amount',
  method: 'Method',
  methods: { card: 'Card', cash: 'Cash', transfer: 'Transfer', debit: 'Direct debit', fee: 'Fee' } as Record<string, string>,
  more: 'Show earlier payments',
  noMatch: 'No payments match these filters.',
  none: 'There are no payments yet.',
  howTo: 'Download your transactions from your bank, PayPal or Revolut and import the file. OFX, CAMT, MT940, QIF, CSV and Excel files work, but PDF statements do not.',
  import: 'Import a statement',
  tags: { transfer: 'own account', refund: 'refund' },
  bookings: 'Bookings',
  nextBooking: 'Next booking',
  spending: {
    title: 'Spending',
    count: (n: number) => `${plural(n, 'payment')}, less refunds and without transfers between your accounts.`,
    withoutPlace: (n: number) => `${plural(n, 'payment')} of these days ${n === 1 ? 'has no place and is' : 'have no place and are'} left out.`,
    all: 'All payments',
  },
  links: {
    role: 'Counts as',
    roles: { expense: 'Spending', income: 'Income', transfer: 'Transfer between your accounts', refund: 'Refund' },
    transferElsewhere: 'Transfer between your accounts, without its other half',
    otherHalf: 'Other half',
    refunded: 'Refund of',
    net: 'After refunds',
    place: 'Place',
    receipt: 'Receipt',
    none: { place: 'No place', receipt: 'No receipt' },
    correct: 'Correct',
    indexing: 'Some attachments of emails are still being read, so the receipt may change.',
    corrected: 'You have corrected this payment.',
    saved: 'Payment corrected',
    listed: {
      'link-payment': { transfer: 'Payment marked as a transfer between your accounts', refund: 'Payment marked as a refund', receipt: 'Receipt linked to a payment', place: 'Place of a payment set' },
      'unlink-payment': { transfer: 'Payment marked as no transfer between your accounts', refund: 'Payment marked as no refund', receipt: 'Receipt of a payment removed', place: 'Place of a payment removed' },
    },
  },
}

/** The guides of Add data to statements. */
export const paymentGuides = {
  bank: {
    name: 'Bank and card statements',
    steps: [
      'In your online banking, open the transactions of an account and choose the longest period.',
      'Look for *Export* or *Download*. Choose *CAMT*, *OFX* or *MT940* if your bank offers it, or else *CSV*, Excel or QIF.',
      'Drop the file here. If its columns are unclear, you are asked to confirm them.',
    ],
    about: 'Available immediately. Many banks offer only recent months, so export regularly. Overlapping exports add no duplicates. Account numbers are masked in the imported data, but not in the original file.',
  },
  paypal: {
    name: 'PayPal',
    steps: ['On paypal.com, open *Activity* and click the download icon.', 'Choose a period and the format *CSV*, and create the report.', 'Download the report when it is ready and drop it here.'],
    about: 'Usually takes a few minutes. Amounts are imported after fees.',
  },
  revolut: {
    name: 'Revolut',
    steps: ['In the app, open an account and choose More › *Statement*.', 'Choose *Excel* or *CSV* instead of PDF, and the period.', 'Repeat this for each currency, and drop the files here.'],
    about: 'Available immediately. Declined and reverted payments are left out.',
  },
}
