<script lang="ts">
  import { qrPath } from '../logic/live'

  /** A QR code from the rows that the server sends. Each module gets a whole number of the `widest` pixels. */
  let { rows, label, widest = 312 }: { rows: string[]; label: string; widest?: number } = $props()
  /** The empty margin that a scanner needs, in modules. */
  const QUIET = 4
  const size = $derived(rows.length + 2 * QUIET)
</script>

<svg viewBox="{-QUIET} {-QUIET} {size} {size}" width={size * Math.floor(widest / size)} shape-rendering="crispEdges" role="img" aria-label={label} data-testid="code"><path d={qrPath(rows)} /></svg>

<style>
  /* Dark on white in both themes: not every scanner reads the reverse. */
  svg {
    justify-self: center;
    max-width: 100%;
    border-radius: var(--r);
    background: #fff;
    fill: #000;
  }
</style>
