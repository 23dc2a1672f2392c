import { expect, test } from 'vitest'
import { justify } from './justify'

test('every row fills the width, and every picture is in one row', () => {
  let seed = 7
  const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647
  for (let round = 0; round < 200; round++) {
    const aspects = Array.from({ length: 20 + Math.floor(random() * 80) }, () => [0.56, 0.75, 1, 1.33, 1.5, 1.78][Math.floor(random() * 6)] ?? 1)
    const width = 900 + Math.floor(random() * 900)
    let next = 0
    for (const { first, count, height } of justify(aspects, width, 180)) {
      expect(first).toBe(next)
      next += count
      expect(aspects.slice(first, next).reduce((sum, aspect) => sum + aspect * height + 4, -4)).toBeCloseTo(width)
      expect(height).toBeGreaterThan(130)
    }
    expect(next).toBe(aspects.length)
  }
})

test('a few pictures are not blown up to fill the width', () => {
  expect(justify([1, 1], 1000, 100)).toEqual([{ first: 0, count: 2, height: 140 }])
  expect(justify([], 1000, 100)).toEqual([])
})
