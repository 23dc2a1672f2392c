<script lang="ts">
  import { count } from '../words/format'

  interface Props {
    /** Time (UTC milliseconds) and value, in order of time. */
    rows: [number, number][]
    from: number
    to: number
    name: string
    /** Tells a value with its unit. */
    tell: (value: number) => string
    colour: string
    /** The least difference that fills the height, so that a flat way looks flat. */
    room: number
  }
  /** A measurement along a workout: its least and its greatest value are written beside it. */
  let { rows, from, to, name, tell, colour, room }: Props = $props()

  const [WIDE, HIGH] = [280, 56]
  /** A longer silence is a gap in the line. */
  const GAP = 120_000

  const least = $derived(rows.reduce((m, r) => Math.min(m, r[1]), Infinity))
  const most = $derived(rows.reduce((m, r) => Math.max(m, r[1]), -Infinity))
  const range = $derived(count(least) === count(most) ? tell(most) : `${count(least)} – ${tell(most)}`)
  const line = $derived.by(() => {
    const every = Math.ceil(rows.length / (2 * WIDE))
    let path = ''
    let before = -Infinity
    for (let i = 0; i < rows.length; i += every) {
      const [t, v] = rows[i] ?? [0, 0]
      const x = ((t - from) / Math.max(1, to - from)) * WIDE
      const y = HIGH - 2 - ((v - least) / Math.max(room, most - least)) * (HIGH - 4)
      path += `${t - before > GAP * every ? 'M' : 'L'}${x.toFixed(1)} ${y.toFixed(1)}`
      before = t
    }
    return path
  })
</script>

<figure>
  <figcaption><b>{name}</b> <span class="dim num">{range}</span></figcaption>
  <svg viewBox="0 0 {WIDE} {HIGH}" preserveAspectRatio="none" role="img" aria-label="{name}: {range}"><path d={line} fill="none" stroke={colour} stroke-width="1.5" stroke-linejoin="round" vector-effect="non-scaling-stroke" /></svg>
</figure>

<style>
  figure {
    margin: var(--s12) 0;
  }

  figcaption {
    display: flex;
    justify-content: space-between;
  }

  svg {
    display: block;
    width: 100%;
    height: 60px;
    border-bottom: 1px solid var(--line);
  }
</style>
