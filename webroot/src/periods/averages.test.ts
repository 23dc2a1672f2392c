import { expect, test } from 'vitest'
import { averageOf } from './averages'

test('a trip over the turn of the year weighs each year by its days', () => {
  expect(averageOf([{ value: 1000, days: 3 }, { value: 5000, days: 1 }])).toEqual({ value: 2000, days: 4 })
})
