<script lang="ts">
  import Trouble from '../devices/Trouble.svelte'
  import { dayOf, today } from '../words/format'
  import { isOwnTracker } from '../logic/live'
  import { devices } from '../state/devices.svelte'
  import { w } from '../words'
  import type { LinkDraft } from './link-draft.svelte'
  import { leftOutText, withheldText } from './links'
  import ReachWarning from './ReachWarning.svelte'

  /** Says what a link would show and withhold, and warns of anything that its owner may not expect. */
  let { draft, hasZone }: { draft: LinkDraft; hasZone: boolean } = $props()
  const s = w.sharing.summary

  const { checked } = $derived(draft)
  const total = (part: 'stays' | 'routes') => checked?.days.reduce((sum, day) => sum + day[part].length, 0) ?? 0
  const withheld = $derived(checked ? (draft.album ? leftOutText(checked.withheld) : withheldText(checked.withheld, draft.places)) : '')
</script>

<div class="summary" data-testid="share-summary">
  <p class="small dim">{draft.isLive ? s.live : draft.album ? w.sharing.album.shows : s.days}</p>
  <div class="result" aria-live="polite">
    {#if draft.checkError}
      <p class="wrong">{draft.checkError} <button type="button" class="link" onclick={() => draft.checkAgain()}>{w.tryAgain}</button></p>
    {:else if !checked}
      <p class="dim">{draft.hasValidScope ? s.checking : ''}</p>
    {:else if draft.isLive}
      {#if !devices.all?.some(isOwnTracker)}<Trouble>{w.family.noDevice} <a class="link" href="#/devices">{w.live.connect.title}</a></Trouble>
      {:else if !checked.position}<Trouble>{s.noPosition}</Trouble>{/if}
    {:else if draft.album}
      {#if !draft.offered.length}<Trouble>{w.sharing.album.empty}</Trouble>{/if}
      {#if withheld}<p>{withheld}</p>{/if}
    {:else}
      {#if checked.days.length}<p>{s.shows(total('stays'), total('routes'))} {withheld || (hasZone ? s.nothingWithheld : '')}</p>
      {:else}<Trouble>{draft.places.length ? s.allPlacesHidden : withheld ? s.allHidden : s.empty}</Trouble>{/if}
      {#if draft.hasPhotos && checked.withheld.photos}<p>{s.photosWithheld(checked.withheld.photos)}</p>{/if}
      {#if dayOf(draft.to) >= today()}<p>{s.ongoing}</p>{/if}
    {/if}
  </div>
  {#if hasZone}<p><a class="link" href="#/zones">{s.editZones}</a></p>{/if}
  <ReachWarning reach={devices.address?.reach} />
</div>

<style>
  .summary,
  .result {
    display: grid;
    gap: var(--s8);
  }

  .summary {
    padding: var(--s12);
    border-radius: var(--r);
    background: var(--ground);
    font: var(--t13);
  }

  .result:not(:has(:global(*))) {
    display: contents;
  }
</style>
