<script lang="ts">
  import type { Position } from '../api/devices'
  import { clock } from '../words/format'
  import { w } from '../words'

  /** The last row of today. */
  let { here }: { here: Position } = $props()
</script>

<p><time class="num">{clock(here.time, here.timeZone)}</time><i class="dot"></i>{w.live.youAreHere}</p>

<style>
  p {
    display: grid;
    grid-template-columns: calc(var(--clock) + 12px) 28px 1fr;
    align-items: center;
    padding: 6px 0;
  }

  i {
    --c: var(--text);
    box-shadow: 0 0 0 4px color-mix(in srgb, var(--text) 18%, transparent);
  }
</style>
