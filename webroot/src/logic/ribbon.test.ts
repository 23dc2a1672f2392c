import { describe, expect, test } from 'vitest'
import { dayOf } from '../words/format'
import { UNKNOWN } from './life'
import { BOLOGNA, GHENT, lifeOf, ROME, UTRECHT } from './lives'
import { dayAt, draw, type Layout, lineLayout, monthsLayout, outline, runs, strokes, weekColumn, yearColumn, yearsLayout } from './ribbon'

const life = lifeOf('2018-11-20', [[UTRECHT, 95], [GHENT, 10], [UTRECHT, 300], [ROME, 40], [BOLOGNA, 3], [UNKNOWN, 2], [UTRECHT, 400]])
const whole = { from: life.first, to: life.last }
const year = { from: dayOf('2020-01-01'), to: dayOf('2020-12-31') }
const LAYOUTS: [string, Layout, { from: number; to: number }, columns: number][] = [
  ['years', yearsLayout(life, 1340, 264), whole, 366],
  ['narrow years', yearsLayout(life, 310, 264), whole, 366],
  ...[0, 1, 6].map((weekday): (typeof LAYOUTS)[number] => [`months from weekday ${weekday}`, monthsLayout(2020, 900, 24, weekday), year, 37]),
  ['a line', lineLayout(life.first, life.last, 936), whole, life.last - life.first + 1],
]
const each = (p: { from: number; to: number }) => Array.from({ length: p.to - p.from + 1 }, (_, i) => p.from + i)
const middle = (l: Layout, day: number): [number, number] => {
  const [column, row] = l.place(day)
  return [l.left + (column + 0.5) * l.px, l.top + (row + 0.5) * l.row]
}

describe.each(LAYOUTS)('a ribbon of %s', (_, l, p, columns) => {
  const all = runs(life, p.from, p.to, l)

  test('finds each day where it was drawn, and nothing beside', () => {
    expect(each(p).filter((day) => dayAt(life, l, ...middle(l, day)) !== day)).toEqual([])
    const [x, y] = middle(l, p.from)
    expect([dayAt(life, l, l.left - 1, y), dayAt(life, l, x, l.top - 1), dayAt(life, l, l.left + columns * l.px + 1, y)]).toEqual([undefined, undefined, undefined])
  })

  test('has each night once, in its town and row', () => {
    const drawn = all.flatMap((r) => each({ from: r.first, to: r.first + r.days - 1 }).filter((day) => {
      const [x, y] = middle(l, day)
      return life.night(day) === r.town && y === r.y && x > r.x && x < r.x + r.width + l.gap
    }))
    expect(drawn).toEqual(each(p))
  })

  test('draws the outline of a period around its days and no others', () => {
    for (const [from, to] of [[p.from + 3, p.from + 3], [p.from + 20, p.from + 60], [p.from + 35, p.to - 20], [p.from, p.to]] as const) {
      const path = outline(l, from, to, columns)
      expect(each(p).filter((day) => isInside(path, middle(l, day)))).toEqual(each({ from, to }))
    }
  })
})

/** Whether a path of horizontal and vertical lines goes around a point. */
function isInside(path: string, [px, py]: [number, number]): boolean {
  let [x, y, startX, startY, inside] = [0, 0, 0, 0, false]
  const down = (to: number) => {
    if (x > px && y > py !== to > py) inside = !inside
    y = to
  }
  for (const [, command, a = '', b] of path.matchAll(/([MHVhvz])(-?[\d.]+)?(?: (-?[\d.]+))?/g)) {
    const n = Number(a)
    if (command === 'M') [x, y, startX, startY] = [n, Number(b), n, Number(b)]
    else if (command === 'z') (down(startY), (x = startX))
    else if (command === 'H' || command === 'h') x = command === 'H' ? n : x + n
    else down(command === 'V' ? n : y + n)
  }
  return inside
}

describe('rows', () => {
  test('1 March stands beneath 1 March, also after a leap day', () => {
    expect(['2019-02-28', '2020-02-29', '2019-03-01', '2020-03-01', '2019-12-31', '2020-12-31'].map((d) => yearColumn(dayOf(d)))).toEqual([58, 59, 60, 60, 365, 365])
  })
  test('a stay over the end of a February without leap day has no hole', () => {
    const l = yearsLayout(life, 3660, 264)
    const [home, away, back] = runs(life, dayOf('2019-01-01'), dayOf('2019-12-31'), l)
    expect([home, away].map((r) => r && r.x + r.width + l.gap)).toEqual([away?.x, back?.x])
  })
  test('in a month weekdays stand beneath each other, from the first day of the week of this person', () => {
    for (const first of [0, 1, 6]) expect(each(year).filter((day) => (weekColumn(day, first) + first) % 7 !== new Date(day * 86_400_000).getUTCDay())).toEqual([])
  })
})

test('a home is named once, a night away wherever there is room', () => {
  const l = yearsLayout(life, 1340, 264)
  const names = draw(life, runs(life, life.first, life.last, l), l, (text) => text.length * 7).names.map((n) => n.text)
  expect(names).toEqual(['Utrecht', 'Rome'])
})

describe('while files are read', () => {
  const days = ['2019-01-01', '2019-01-02', '2019-01-05'].map(dayOf)
  const number = (path: string) => path.split('M').length - 1
  test('each day that was found is a stroke, and narrow ones that follow each other are one', () => {
    expect(number(strokes(days, yearsLayout({ first: days[0] ?? 0, last: days[2] ?? 0 }, 1340, 264)))).toBe(3)
    expect(number(strokes(days, lineLayout(dayOf('2016-01-01'), dayOf('2019-12-31'), 936)))).toBe(2)
  })
})
