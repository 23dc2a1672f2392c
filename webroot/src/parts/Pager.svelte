<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import type { Snippet } from 'svelte'

  interface Props {
    before: string
    next: string
    /** Addresses; undefined where there is nothing more. */
    beforeHref: string | undefined
    nextHref: string | undefined
    children?: Snippet
  }
  /** Goes to the one before or the next one, and something between the two. */
  let { before, next, beforeHref, nextHref, children }: Props = $props()
</script>

<span>
  <a class={['button plain icon', { off: !beforeHref }]} href={beforeHref} aria-disabled={!beforeHref} aria-label={before} title={before}><ChevronLeft size={20} strokeWidth={1.75} /></a>
  {@render children?.()}
  <a class={['button plain icon', { off: !nextHref }]} href={nextHref} aria-disabled={!nextHref} aria-label={next} title={next}><ChevronRight size={20} strokeWidth={1.75} /></a>
</span>

<style>
  span {
    display: flex;
    flex: none;
    margin-inline-end: -10px;
  }

  .off {
    visibility: hidden;
  }
</style>
