import { count } from './format'

/** Contacts. */
export const people = {
  empty: 'No contacts yet',
  emptyText: 'Import a vCard or CSV file from your address book to see each person’s emails, chats and appointments.',
  search: 'Search contacts',
  contacts: (n: number) => `${count(n)} ${n === 1 ? 'contact' : 'contacts'}`,
  noMatch: 'No contacts match your search.',
  more: 'Show more contacts',
  frequent: 'Frequent, but not in your contacts',
  all: 'Contacts',
  back: 'All people',
  open: 'Open contact',
  unnamed: 'No name',
  alsoKnownAs: 'Also listed as',
  noContact: 'This address is not in your contacts.',
  details: 'Contact details',
  earlierDetails: 'Earlier details',
  noMail: 'No emails with this person.',
  noAddress: 'This contact has no email address, so no emails or appointments can be matched.',
  appointments: 'Shared appointments',
  noAppointments: 'No appointments with this person.',
  moreAppointments: 'Show earlier appointments',
  untitled: 'Untitled appointment',
  repeats: 'Repeats',
  cancelled: 'Cancelled',
}
