import { plural } from '../logic/format'
import type { vitals as en } from './en-vitals'

const onDays = (days: number) => plural(days, 'Tag', 'Tagen')

export const vitals: typeof en = {
  kinds: {
    steps: 'Schritte', heart_rate: 'Herzfrequenz', sleep: 'Schlaf', weight: 'Gewicht', resting_heart_rate: 'Ruhepuls', heart_rate_variability: 'Herzfrequenzvariabilität',
    cadence: 'Kadenz', distance: 'Strecke', floors: 'Etagen', active_energy: 'Aktivitätsenergie', resting_energy: 'Ruheenergie', total_energy: 'Gesamtenergie',
    speed: 'Geschwindigkeit', altitude: 'Höhe', power: 'Leistung', height: 'Größe', body_fat: 'Körperfett', body_temperature: 'Körpertemperatur', blood_oxygen: 'Blutsauerstoff',
    systolic_pressure: 'Systolischer Blutdruck', diastolic_pressure: 'Diastolischer Blutdruck', blood_glucose: 'Blutzucker', respiration: 'Atemfrequenz',
    battery: 'Akku', temperature: 'Umgebungstemperatur',
  },
  bpm: 'Schläge/min',
  interval: 'Gruppieren nach',
  by: { day: 'Tag', month: 'Monat', year: 'Jahr' },
  month: { before: 'Vorheriger Monat', next: 'Nächster Monat' },
  year: { before: 'Vorheriges Jahr', next: 'Nächstes Jahr' },
  allYears: 'Alle Jahre',
  other: 'Weitere Messwerte',
  average: (value, days) => (days === 1 ? `${value} an 1 Tag` : `Im Schnitt ${value} an ${onDays(days)}`),
  total: (value, days) => `${value} an ${onDays(days)}`,
  inBed: (days, of) => (days === of ? 'Zeit im Bett' : `Zeit im Bett an ${onDays(days)}`),
  chart: (name, summary) => `Diagramm: ${name}. ${summary}. Die Tabelle darunter enthält dieselben Werte.`,
  table: 'Als Tabelle anzeigen',
  daily: 'Tagesdurchschnitt',
  notes: 'Hinweise',
  gap: 'Keine Daten',
  noneHere: 'Keine Daten in diesem Zeitraum.',
  goTo: (day) => `Zum ${day}`,
  moreWorkouts: 'Ältere Trainings anzeigen',
  noWorkouts: 'Keine Trainings in diesem Zeitraum.',
  empty: 'Noch keine Gesundheitsdaten. Importiere einen Export aus Apple Health, Google Fit oder Samsung Health.',
  data: 'Gesundheitsdaten',
  charts: 'Alle Diagramme',
}
