import { expect, test, vi } from 'vitest'
import { PhotoSource, takenText } from './photos'

test('thumbnails are loaded three at a time and once, and not at all if they have left the screen', async () => {
  const pending: (() => void)[] = []
  const loader = vi.fn((id: string) => new Promise<Blob>((done) => pending.push(() => done(new Blob([id])))))
  const source = new PhotoSource(loader)
  const [wanted, left] = [new AbortController(), new AbortController()]
  const all = Promise.allSettled(['a', 'b', 'c', 'd', 'e', 'a'].map((id) => source.load(id, 256, (id === 'd' ? left : wanted).signal)))
  const requested = () => loader.mock.calls.map(([id]) => id).join('')
  expect(requested()).toBe('abc')
  left.abort()
  pending.splice(0).forEach((finish) => finish())
  await vi.waitFor(() => expect(requested()).toBe('abce'))
  pending.splice(0).forEach((finish) => finish())
  expect((await all).map(({ status }) => status === 'fulfilled')).toEqual([true, true, true, false, true, true])
})

test('a photo has the day and time of its own time zone', () => {
  expect(takenText({ id: '', time: '2021-05-11T23:30:00Z', zone: 'Asia/Tokyo', lon: 0, lat: 0, width: 1, height: 1 })).toBe('12 May 2021, 08:30')
})
