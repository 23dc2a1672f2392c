/** Consecutive pictures that stand side by side. */
export interface Row {
  first: number
  count: number
  height: number
}

/** A single row, and one of several, may be this much taller than wanted. Otherwise it does not fill the width. */
const [MAX_ALONE, MAX_AMONG] = [1.4, 2]

/**
 * Breaks pictures into rows that fill a width, and keeps their shapes. `aspects` are widths divided by heights.
 * The pictures are spread evenly, so the last row is as full as the others.
 */
export function justify(aspects: ArrayLike<number>, width: number, height: number, gap = 4): Row[] {
  const rows: Row[] = []
  let rest = 0
  for (let i = 0; i < aspects.length; i++) rest += aspects[i] as number
  for (let first = 0; first < aspects.length; ) {
    const share = rest / Math.max(1, Math.round((rest * height) / width))
    let [count, sum] = [0, 0]
    while (first + count < aspects.length && (!count || sum + (aspects[first + count] as number) / 2 <= share)) sum += aspects[first + count++] as number
    const filling = Math.max(1, width - gap * (count - 1)) / sum
    rows.push({ first, count, height: Math.min(filling, height * (count === aspects.length ? MAX_ALONE : MAX_AMONG)) })
    first += count
    rest -= sum
  }
  return rows
}
