import { plural } from '../logic/format'

/** The Health page, and health values on other pages. */
export const vitals = {
  kinds: {
    steps: 'Steps', heart_rate: 'Heart rate', sleep: 'Sleep', weight: 'Weight', resting_heart_rate: 'Resting heart rate', heart_rate_variability: 'Heart rate variability',
    cadence: 'Cadence', distance: 'Distance', floors: 'Floors climbed', active_energy: 'Active energy', resting_energy: 'Resting energy', total_energy: 'Total energy',
    speed: 'Speed', altitude: 'Altitude', power: 'Power', height: 'Height', body_fat: 'Body fat', body_temperature: 'Body temperature', blood_oxygen: 'Blood oxygen',
    systolic_pressure: 'Systolic blood pressure', diastolic_pressure: 'Diastolic blood pressure', blood_glucose: 'Blood glucose', respiration: 'Respiratory rate',
    battery: 'Battery', temperature: 'Ambient temperature',
  },
  bpm: 'bpm',
  interval: 'Group by',
  by: { day: 'Day', month: 'Month', year: 'Year' },
  month: { before: 'Previous month', next: 'Next month' },
  year: { before: 'Previous year', next: 'Next year' },
  allYears: 'All years',
  other: 'Other measurements',
  average: (value: string, days: number) => (days === 1 ? `${value} on 1 day` : `Average ${value} over ${plural(days, 'day')}`),
  total: (value: string, days: number) => `${value} in ${plural(days, 'day')}`,
  inBed: (days: number, of: number) => (days === of ? 'time in bed' : `time in bed on ${plural(days, 'day')}`),
  chart: (name: string, summary: string) => `Chart: ${name}. ${summary}. The table below has the same values.`,
  table: 'Show as table',
  daily: 'Daily average',
  notes: 'Notes',
  gap: 'No data',
  noneHere: 'No data in this period.',
  goTo: (day: string) => `Go to ${day}`,
  moreWorkouts: 'Show older workouts',
  noWorkouts: 'No workouts in this period.',
  empty: 'No health data yet. Add an export from Apple Health, Google Fit or Samsung Health.',
  data: 'Health data',
  charts: 'All charts',
}
