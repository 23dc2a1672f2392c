import type { Span } from '../api/traces'

export interface Row {
  span: Span
  depth: number
  /** The start and the width of the bar, in percent. */
  left: number
  width: number
}

/** The spans as a tree, each below its parent. The scale ends with the last span, which may outlast the root. */
export function waterfall(spans: Span[]): Row[] {
  const end = Math.max(0.001, ...spans.map((span) => span.offset_millis + (span.millis ?? 0)))
  const below = (parent: string | null, depth: number): Row[] =>
    spans
      .filter((span) => span.parent === parent)
      .sort((a, b) => a.offset_millis - b.offset_millis)
      .flatMap((span) => [
        { span, depth, left: (span.offset_millis / end) * 100, width: ((span.millis ?? end - span.offset_millis) / end) * 100 },
        ...below(span.id, depth + 1),
      ])
  return below(null, 0)
}
