<script lang="ts">
  import { AREA } from '../map/scene'
  import { w } from '../words'

  /** Explains the two circles of a zone on the map. */
  const s = w.sharing.zones
</script>

<div class="small dim" style:--c="var({AREA.colour})">
  <p class="keys"><span class="town"><i class="dot" style:--fill="45%"></i>{s.zone}</span><span class="town"><i class="dot" style:--fill="16%"></i>{s.hiddenArea}</span></p>
  <p>{s.difference}</p>
  <p>{s.atOnce}</p>
</div>

<style>
  div {
    display: grid;
    gap: var(--s8);
    margin-top: var(--s24);
  }

  .keys {
    display: flex;
    gap: var(--s16);
    color: var(--text);
  }

  .dot {
    border: 1px solid var(--c);
    background: color-mix(in srgb, var(--c) var(--fill), transparent);
  }
</style>
