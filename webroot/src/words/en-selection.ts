import { count, plural } from './format'

const items = (n: number) => plural(n, 'item', 'items')

/** Selecting many items, and acting on them. */
export const selection = {
  all: 'All results',
  ticked: (n: number) => `${count(n)} selected`,
  continue: 'Continue…',
  person: 'Hide, export or delete all records…',
  instead: 'Hide or delete this person’s records too…',
  counting: 'Counting…',
  title: (n: number) => (n ? `${items(n)} selected` : 'Nothing is selected'),
  titleAbout: (n: number, name: string) => `${items(n)} with ${name}`,
  includes: {
    partial: (n: number) => `${count(n)} of them ${n === 1 ? 'has' : 'have'} only some of the words, or a similar spelling.`,
    meaning: (n: number) => `${count(n)} of them ${n === 1 ? 'is' : 'are'} only similar in meaning.`,
    notices: (n: number) => `This includes ${plural(n, 'notice', 'notices')} of chats that would have nothing else left.`,
    attachments: (n: number) => `${count(n)} of them ${n === 1 ? 'is an attachment' : 'are attachments'} of the selected messages and notes.`,
    bookings: (n: number) => `${count(n)} of them ${n === 1 ? 'is a booking or an order' : 'are bookings and orders'} from the selected emails.`,
    copies: (n: number) => `${count(n)} of them ${n === 1 ? 'is a copy of a selected item' : 'are copies of selected items'}.`,
    hidden: (n: number) => `${count(n)} of them ${n === 1 ? 'is' : 'are'} already hidden.`,
  },
  withShared: (n: number) => `Include ${plural(n, 'record that also has', 'records that also have')} other people`,
  withPartial: 'Include all results with only some of the words',
  offers: {
    title: 'Also select what may be about this person',
    alias: (n: number, name: string) => `${items(n)} with “${name}”`,
    mentions: (n: number) => `${plural(n, 'record that mentions', 'records that mention')} the full name`,
    firstName: (n: number, name: string) => `${plural(n, 'record that mentions', 'records that mention')} only “${name}”`,
  },
  stays: {
    title: 'What stays',
    messages: (n: number, conversations: number) => `${plural(n, 'other message', 'other messages')} in ${plural(conversations, 'conversation', 'conversations')}`,
    shared: (n: number) => `${plural(n, 'record', 'records')} with other people too`,
    partial: (n: number) => `${plural(n, 'result', 'results')} with only some of the words, or a similar spelling`,
    meaning: (n: number) => `${plural(n, 'result that is', 'results that are')} only similar in meaning. Tick each that you want.`,
    attachments: (n: number) => `${plural(n, 'attachment', 'attachments')} that other items use, or that may come from elsewhere`,
    derived: (n: number) => `${plural(n, 'place, trip or note', 'places, trips and notes')} of the timeline`,
  },
  indexing: 'Your data is still being indexed, so items may be missing. Wait until it has finished, or search for other kinds.',
  filesUnknown: 'Kept uploads may still contain the deleted items. They could not be listed.',
  export: 'Export…',
  originalsText: 'The files of the selected photos, videos, documents, emails and attachments. Passwords in them are not masked.',
  back: 'Back',
  question: (n: number) => `Delete ${items(n)} permanently?`,
  links: 'The links that you made to this person are deleted too.',
  verbs: { hide: 'Hidden', delete: 'Deleted', restore: 'Restored' },
  progress: {
    running: (verb: string, done: number, total: number) => `${verb} so far: ${count(done)} of ${items(total)}`,
    done: (verb: string, _done: number, total: number) => `${verb}: ${items(total)}.`,
    stopped: (verb: string, done: number, total: number) => `Stopped. ${verb}: ${count(done)} of ${items(total)}.`,
    failed: (verb: string, done: number, total: number) => `${verb}: ${count(done)} of ${items(total)}.`,
  },
  missing: (n: number) => `${count(n)} of them ${n === 1 ? 'was' : 'were'} no longer in the lake.`,
  continues: 'This continues if you close the page. Settings shows it under Your data.',
  stop: 'Stop',
  listTitle: 'Selections',
}
