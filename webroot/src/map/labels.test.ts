import { expect, test } from 'vitest'
import { type LonLat, toLonLat, worldSize } from '../logic/geo'
import { placeLabels } from './labels'
import { placeMarkers } from './markers'
import type { Disc } from './scene'

const canvas = { view: { lon: 0, lat: 0, zoom: 10 }, width: 390, height: 400, measure: (text: string) => 7 * text.length }
const at = (x: number, y: number): LonLat => toLonLat([0.5 + (x - 195) / worldSize(10), 0.5 + (y - 200) / worldSize(10)])
const disc = (name: string, x: number, y: number, rank = 0): Disc => ({ id: name, name, at: at(x, y), radius: 10, colour: '--town0', rank })
const sides = (discs: Disc[], lines: LonLat[][] = []) => Object.fromEntries([...placeLabels(discs, lines, canvas)].map(([id, label]) => [id, label.side]))

test('a label stands right of its disc if nothing is there', () => expect(sides([disc('Kyoto', 100, 200)])).toEqual({ Kyoto: 'right' }))

test('a label is never cut by the edge of the map', () => expect(sides([disc('Tokyo, 9 nights', 350, 200)])).toEqual({ 'Tokyo, 9 nights': 'left' }))

test('a label avoids lines, also those whose ends are far outside the map', () => {
  expect(sides([disc('Kyoto', 100, 200)], [[at(100, 200), at(50_000, 200)]])).toEqual({ Kyoto: 'left' })
  expect(sides([disc('Kyoto', 100, 200)], [[at(-50_000, 200), at(50_000, 200)]])).toEqual({ Kyoto: 'below' })
})

test('labels never overlap, and the most important one is always there', () => {
  const crowd = Array.from({ length: 40 }, (_, i) => disc(`Place ${i}`, 150 + ((i * 37) % 90), 100 + ((i * 53) % 200), i))
  const labels = placeLabels([...crowd, disc('Home', 100, 200, -1)], [], canvas)
  const boxes = [...labels.values()].map((label) => label.box)
  expect(labels.has('Home')).toBe(true)
  expect(boxes.length).toBeGreaterThan(5)
  expect(boxes.filter((a) => boxes.some((b) => a !== b && a[0] < b[2] && a[2] > b[0] && a[1] < b[3] && a[3] > b[1]))).toEqual([])
})

test('a photo marker stands above its position unless it would hide a disc or another marker', () => {
  const offsets = (discs: Disc[], ...positions: LonLat[]) => placeMarkers(positions, discs, 10, 60).map((cover) => cover.offset)
  expect(offsets([disc('Lisbon', 200, 200)], at(200, 200))).toEqual([[0, -52]])
  expect(offsets([disc('Lisbon', 200, 200), disc('Porto', 195, 150)], at(200, 200))).toEqual([[41, -41]])
  expect(offsets([], at(200, 200), at(200, 190))[1]).not.toEqual([0, -52])
})

test('a label avoids photo markers', () => {
  const covers = placeMarkers([at(150, 250)], [], 10, 60)
  expect(placeLabels([disc('Porto', 100, 200)], [], canvas, covers).get('Porto')?.side).toBe('left')
})
