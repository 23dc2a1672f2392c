import { count } from './format'

/** The Today page. */
export const daily = {
  yesterday: 'Yesterday',
  nothing: 'Nothing recorded',
  nothingYet: 'Nothing recorded yet',
  notePrompt: 'What happened today?',
  appointments: 'Next appointments',
  noAppointments: 'No appointments are coming up.',
  connectCalendar: 'Connect a calendar',
  all: 'Show all',
  birthdays: 'Birthdays',
  memory: 'Memory',
  moreMemories: 'More memories',
  oldData: 'Old data',
  moreSources: (n: number) => `and ${count(n)} more`,
  allSources: 'All sources',
  goTo: 'Go to Today',
  startPage: 'Start page',
  automatic: 'Automatic',
}
