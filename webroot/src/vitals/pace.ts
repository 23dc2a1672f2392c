import type { Entry } from '../api/types'
import type { ListedWorkout, Workout } from '../api/vitals'
import { decimal, distanceText, spanText } from '../words/format'
import { locale } from '../words/locale'
import { w } from '../words'
import { valueText } from './units'

/** The metres of a kilometre or a mile, whichever the user prefers. */
export const unitLength = (): number => (locale.miles ? 1609.344 : 1000)
export const unitName = (): 'mi' | 'km' => (locale.miles ? 'mi' : 'km')

/** Whether a sport is measured in time per distance instead of distance per time. */
export const hasPace = (sport: string): boolean => sport === 'run' || sport === 'walk'

/** Seconds as a stopwatch shows them: 5:07, 1:02:30. */
export function stopwatch(seconds: number): string {
  const whole = Math.round(seconds)
  const two = (n: number) => String(n % 60).padStart(2, '0')
  const minutes = Math.floor(whole / 60)
  return minutes < 60 ? `${minutes}:${two(whole)}` : `${Math.floor(minutes / 60)}:${two(minutes)}:${two(whole)}`
}

/** Metres per second in the sport's usual form: 5:07 /km, 24.3 km/h, or 2:05 /100 m. */
export function paceText(sport: string, speed: number): string {
  if (sport === 'swim') return `${stopwatch(100 / speed)}\u00a0/100\u00a0m`
  return hasPace(sport) ? `${stopwatch(unitLength() / speed)}\u00a0/${unitName()}` : valueText({ kind: 'speed', unit: 'm/s' }, speed)
}

export const paceName = (sport: string): string => (hasPace(sport) || sport === 'swim' ? w.vitals.workout.pace : w.vitals.kinds.speed)

const secondsOf = (e: Entry): number => e.movingSeconds || ((e.end ?? e.start) - e.start) / 1000

/** A workout's line in the list. */
export function briefText(e: ListedWorkout): string {
  const seconds = secondsOf(e)
  return [seconds && spanText(seconds * 1000), e.distanceMeters && distanceText(e.distanceMeters), e.distanceMeters && seconds && paceText(e.sport, e.distanceMeters / seconds), e.energyKcal && w.entries.kcal(e.energyKcal)].filter(Boolean).join(' · ')
}

/** The number, time and distance of some workouts. */
export function totalsText(all: Entry[]): string {
  const [seconds, metres] = [all.reduce((sum, e) => sum + secondsOf(e), 0), all.reduce((sum, e) => sum + (e.distanceMeters ?? 0), 0)]
  return [w.entries.many.workout(all.length), seconds && spanText(seconds * 1000), metres && distanceText(metres)].filter(Boolean).join(' · ')
}

/** The figures of a workout, each with its name. What its source reports comes before what was computed. */
export function figuresOf(workout: Workout): [name: string, value: string][] {
  const { sport, splits, heartRate, maxHeartRate, energyKcal, ascentMeters } = workout
  const metres = workout.distanceMeters || splits.reduce((sum, split) => sum + split.meters, 0)
  const seconds = workout.movingSeconds || splits.reduce((sum, split) => sum + split.seconds, 0) || secondsOf(workout)
  const average = workout.averageHeartRate || heartRate.reduce((sum, [, rate]) => sum + rate / heartRate.length, 0)
  const all: [string, string | 0 | undefined][] = [
    [w.entries.distance, metres && `${decimal(metres / unitLength(), 2)}\u00a0${unitName()}`],
    [w.vitals.workout.time, seconds && stopwatch(seconds)],
    [paceName(sport), metres && seconds && paceText(sport, metres / seconds)],
    [w.entries.energy, energyKcal && w.entries.kcal(energyKcal)],
    [w.entries.average, average && w.entries.perMinute(average)],
    [w.vitals.workout.highest, maxHeartRate && w.entries.perMinute(maxHeartRate)],
    [w.entries.ascent, ascentMeters && w.entries.metres(ascentMeters)],
  ]
  return all.flatMap(([name, value]) => (value ? [[name, value]] : []))
}
