import { expect, test } from 'vitest'
import type { Span } from '../api/traces'
import { waterfall } from './waterfall'

const span = (id: string, parent: string | null, offset: number, millis: number | null): Span => ({ id, parent, name: id, offset_millis: offset, millis, failed: false, attributes: {} })
const layout = (spans: Span[]) => waterfall(spans).map((row) => [row.span.id, row.depth, row.left, row.width])

test('a span follows its parent, although another one started earlier', () => {
  expect(layout([span('root', null, 0, 200), span('a', 'root', 20, 100), span('b', 'root', 40, 20), span('sql', 'a', 100, 10)])).toEqual([
    ['root', 0, 0, 100], ['a', 1, 10, 50], ['sql', 2, 50, 5], ['b', 1, 20, 10],
  ])
})

test('spans that outlast the request or have not ended stay within the scale', () => {
  expect(layout([span('root', null, 0, 50), span('late', 'root', 25, 75), span('open', 'root', 40, null)])).toEqual([
    ['root', 0, 0, 50], ['late', 1, 25, 75], ['open', 1, 40, 60],
  ])
})
