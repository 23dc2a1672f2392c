<script lang="ts">
  import { deletePeriod, previewDeletion, staysIn, type Deletion, type DeletionRequest, type OriginalsPolicy } from '../api/deletions'
  import { clock, spanText } from '../words/format'
  import { diary } from '../state/diary.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { describeCounts } from '../logic/kinds'
  import AffectedFileList from '../parts/AffectedFileList.svelte'
  import PlaceFileList from '../parts/PlaceFileList.svelte'
  import { w } from '../words'

  interface Props {
    /** UTC milliseconds. */
    from: number
    to: number
    zone: string
    title: string
    onclose: () => void
  }
  /** Shows what deleting a period removes, and deletes it. */
  let { from, to, zone, title, onclose }: Props = $props()

  const s = w.settings.deletion
  const POLICIES: OriginalsPolicy[] = ['auto', 'keep', 'drop']

  let originals = $state<OriginalsPolicy>('auto')
  let preview = $state<Deletion>()
  /** Whether the preview is that of the present choice. */
  let current = $state(false)
  let failed = $state(false)
  let busy = $state(false)

  const request: DeletionRequest = $derived({ start: new Date(from).toISOString(), end: new Date(to).toISOString(), zone, originals })

  async function load(asked: DeletionRequest) {
    current = failed = false
    try {
      const found = await previewDeletion(asked)
      if (asked !== request) return
      preview = found
      current = true
    } catch (e) {
      failed = true
      lake.report(e)
    }
  }

  $effect(() => void load(request))

  async function confirm() {
    busy = true
    try {
      const kept = (await deletePeriod(request)).files.filter(staysIn)
      const message = [w.fix.deleted(title), ...(kept[0] ? [s.stillIn(kept[0].action === 'keep' ? kept[0].name : (kept[0].copiedFrom ?? kept[0].name), kept.length - 1)] : [])].join('. ')
      diary.forget()
      await lake.refresh()
      toasts.info(message)
      onclose()
    } catch (e) {
      lake.report(e)
    }
    busy = false
  }
</script>

<h2>{w.fix.deleteTitle(spanText(to - from))}</h2>
<p class="dim">{s.period(clock(from, zone), clock(to, zone), zone)}</p>
<div aria-live="polite" data-testid="deletion-preview">
  {#if preview}
    {const redacted = $derived(describeCounts(preview.redactedCounts))}
    <p>{s.counts(describeCounts(preview.removedCounts))} {redacted && s.redacted(redacted)}</p>
    <PlaceFileList paths={preview.placeFiles ?? []} />
    <div class="files"><AffectedFileList files={preview.files} hasCounts /></div>
  {:else if !failed}
    <p class="dim">{s.loading}</p>
  {/if}
</div>
{#if preview?.files.some((file) => file.action !== 'external')}
  <fieldset disabled={busy}>
    <legend>{s.originals}</legend>
    {#each POLICIES as policy (policy)}
      <label><input type="radio" name="originals" value={policy} bind:group={originals} />{s.policies[policy]}</label>
    {/each}
  </fieldset>
{/if}
<div class="actions">
  {#if failed}
    <button type="button" class="button" onclick={() => load(request)}>{s.retry}</button>
  {:else}
    <button type="button" class="button danger" disabled={busy || !current} onclick={confirm} data-testid="do">{w.fix.delete}</button>
  {/if}
  <button type="button" class="button plain" onclick={onclose}>{w.cancel}</button>
</div>

<style>
  h2,
  [aria-live] {
    margin-block: 0 var(--s8);
  }

  [aria-live] > p,
  .files {
    margin-top: var(--s8);
    overflow-wrap: anywhere;
  }

  fieldset {
    margin: var(--s12) 0 0;
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0;
    font-weight: 620;
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--s8);
    min-height: var(--control);
  }

  input {
    flex: none;
    margin: 0;
    accent-color: var(--accent);
  }
</style>
