<script lang="ts">
  import Star from '@lucide/svelte/icons/star'
  import { w } from '../words'

  /** The star that marks or unmarks favourites. */
  let { isMarked, onclick }: { isMarked: boolean; onclick: () => void } = $props()
  const label = $derived(isMarked ? w.photos.unmark : w.photos.mark)
</script>

<button class="button plain icon tool" aria-label={label} title={label} {onclick}><Star size={20} strokeWidth={1.75} fill={isMarked ? 'currentColor' : 'none'} /></button>
