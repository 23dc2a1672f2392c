import { conditions } from './en-answer-conditions'
import { nouns, placeKinds, quantities } from './en-answer-nouns'
import { relations } from './en-answer-relations'
import { sentences } from './en-answer-sentences'
import { count, plural } from './format'

/** Direct answers. */
export const answers = {
  nouns, quantities, placeKinds, conditions, relations, sentences,

  title: 'Answer',
  understood: 'Understood as:',
  anchor: 'Refers to:',
  operations: { at: 'Location', first: 'First', last: 'Latest', count: 'Number', total: 'Total', average: 'Average', largest: 'Maximum', rank: 'Ranking', list: 'List', smallest: 'Minimum', compare: 'Comparison', next: 'Next' },
  measures: { count: 'number', distance: 'distance', duration: 'duration', days: 'days', nights: 'nights', value: 'value', heart_rate: 'heart rate', energy: 'energy', elevation: 'ascent', amount: 'amount' },
  directions: { sent: 'outgoing', received: 'incoming' },
  sources: { moves: 'from the timeline', workouts: 'from workouts' },
  groupedBy: (noun: string) => `by ${noun}`,
  versus: 'vs',
  allTime: 'All time',
  evidence: 'From your records:',
  daysWithoutData: (n: number) => `There is no data for ${plural(n, 'day')}.`,
  recordsWithoutValue: (n: number) => `${plural(n, 'record has', 'records have')} no value for this and could not be included.`,
  ties: (n: number, noun: string) => `${count(n)} other ${noun.replace(/^other /, '')} had the same value.`,
  money: {
    sources: { payments: 'your payments', bookings: 'your bookings', orders: 'your orders', texts: 'the totals in your emails and documents' },
    basedOn: (sources: string) => `This is based on ${sources}.`,
    withoutPlace: (n: number) => `${plural(n, 'payment has', 'payments have')} no place and could not be included.`,
    byCurrency: 'Currencies are not converted, so each has its own result.',
  },
  partlyFromPhotos: 'partly according to photos',
  photoDays: (n: number) => `For ${plural(n, 'day')}, your location is known only from photos.`,
  dataFrom: (day: string) => `The data begins on ${day}.`,
  dataTo: (day: string) => `The data ends on ${day}.`,
  reasons: {
    ambiguous: 'Which one do you mean?', 'no-data': 'There is no data on this for the period.', 'no-match': 'None of your records match.',
    'no-anchor': 'No such trip, appointment or other record was found, so the time of the question is unknown.',
    indexing: 'Your data is still being indexed. The answer will appear here.', late: 'Calculating the answer…',
  },
  failed: 'This could not be answered as a question.',
  scansPending: 'Text recognition is still reading scanned documents, so this may change.',
  suggestionsFailed: 'No questions could be suggested.',
  birthdaysFromCards: 'Birthdays are taken from contact cards.',
  photoContent: {
    condition: (subject: string) => `showing “${subject}”`,
    about: (n: number) => `about ${plural(n, 'photo')}`,
    some: (amount: string, n: number, conditions: string, subject: string) => `${amount} ${conditions} ${n === 1 ? 'seems' : 'seem'} to show “${subject}”.`,
    noneFound: 'none found',
    none: (result: string, conditions: string, subject: string) => `${result}: no photo ${conditions} seems to show “${subject}”.`,
    link: 'Show these photos',
  },
  setBirthday: 'Set your birthday',
  readAs: 'Read as:',
  unknownWords: (words: string[]) => `The ${words.length === 1 ? 'word' : 'words'} ${new Intl.ListFormat('en-GB').format(words.map((word) => `“${word}”`))} could not be understood in this question.`,
  unknownForm: 'The question could not be answered in this form.',
  askInstead: 'You could ask:',
  showAll: (n: number) => `Show all ${count(n)}`,
  csv: 'Download CSV',
  suggestions: 'Ask',
  countriesRule: 'A day counts for every country in which you stayed, so a travel day can count twice.',
  customPeriod: 'Custom period',
  sport: 'Type of sport',
  allSports: 'All sports',
  sports: { run: 'Running', ride: 'Cycling', walk: 'Walking', swim: 'Swimming', ski: 'Skiing', row: 'Rowing', other: 'Other', hike: 'Hiking', yoga: 'Yoga', strength: 'Strength training' },
  longestBy: { distance: 'Longest distance', duration: 'Longest duration' },
  personalRecords: 'Personal records of all time',
}
