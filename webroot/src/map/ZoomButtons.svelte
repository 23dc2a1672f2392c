<script lang="ts">
  import Minus from '@lucide/svelte/icons/minus'
  import Plus from '@lucide/svelte/icons/plus'
  import { w } from '../words'
  import type { LakeMap } from './scene'

  /** The zoom buttons in the upper corner of a map. */
  let { map }: { map: LakeMap | undefined } = $props()
</script>

<div class="zoom card">
  <button class="button plain icon tool" aria-label={w.map.nearer} onclick={() => map?.zoomBy(1)}><Plus size={20} strokeWidth={1.75} /></button>
  <button class="button plain icon tool" aria-label={w.map.farther} onclick={() => map?.zoomBy(-1)}><Minus size={20} strokeWidth={1.75} /></button>
</div>

<style>
  .zoom {
    position: absolute;
    top: var(--s16);
    inset-inline-end: var(--s24);
    display: grid;
  }
</style>
