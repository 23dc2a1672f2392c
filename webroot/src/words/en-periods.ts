import { plural } from './format'

/** What a day, a trip or a year collects, and the ways between days. */
export const periods = {
  today: 'Today',
  previousYear: 'Previous year',
  nextYear: 'Next year',
  documents: (n: number) => plural(n, 'document'),
  moreDocuments: 'Show more documents',
  withNote: 'A day with a note',
  people: 'People who were there',
  peopleSource: 'From the people tagged in photos and the attendees of past appointments.',
  morePeople: (n: number) => `and ${plural(n, 'other')}`,
  stepsPerDay: 'Steps per day',
  sleepPerNight: 'Sleep per night',
  overDays: (n: number) => `Average of ${plural(n, 'day')}`,
  overNights: (n: number) => `Average of ${plural(n, 'night')}`,
  workouts: 'Workouts',
  ahead: 'Coming up',
  nothingAhead: 'No appointments in the next twelve months.',
  past: 'Earlier',
  done: 'Done',
  notDone: 'Not done',
  allDay: 'All day',
}
