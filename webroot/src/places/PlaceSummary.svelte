<script lang="ts">
  import type { place } from '../api/lake'
  import { localTime, usualLength, usualWeekday } from '../logic/places'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { isoOf, longDay, monthYear, spanText } from '../words/format'

  /** A place in one or two sentences: how often one was there, when, and for how long. */
  let { shown }: { shown: Awaited<ReturnType<typeof place>> } = $props()

  const LINK_SLOT = '{link}'
  const { visits, zone } = $derived(shown)
  const [first, last] = $derived([visits[0], visits.at(-1)].map((visit) => visit && Math.floor(localTime(visit[0], zone) / 86_400_000)))
</script>

{#if first !== undefined && last !== undefined}
  {const length = $derived(spanText(usualLength(visits)))}
  {const text = $derived(visits.length === 1 ? w.place.once(LINK_SLOT, length) : w.place.summary(visits.length, monthYear(first), usualWeekday(visits, zone), length, LINK_SLOT))}
  {const [before, after] = $derived(text.split(LINK_SLOT))}
  {before}<a class="link" href={href('day', isoOf(last))}>{longDay(last)}</a>{after}
{/if}
