<script lang="ts">
  import { accountStorage } from '../api/http'
  import { allowStreetLookups, readStreetLabels, type StreetLabels } from '../api/place-names'
  import StreetsPreset from '../settings/StreetsPreset.svelte'
  import { lake } from '../state/lake.svelte'
  import { streets } from '../state/streets.svelte'
  import { w } from '../words'

  /** Shows the progress of street labels and asks for consent. As an offer, it appears only when there is something to do. */
  const { isOffer = false }: { isOffer?: boolean } = $props()

  const DISMISSED = 'lake-street-labels-offer'
  const POLL_MILLIS = 1000
  const POLL_MILLIS_AFTER_FAILURE = 30_000
  const s = w.placeNames
  let status = $state.raw<StreetLabels | undefined>()
  let isDismissed = $state(accountStorage.getItem(DISMISSED) === 'closed')

  const host = $derived(status?.tileServer ?? '')
  const lacksMap = $derived(!host && !status?.hasFiles)
  const canOffer = $derived(!!status && status.labelled < status.unnamed && (lacksMap || (!!host && !status.allowed)))

  function show(request: Promise<StreetLabels>): void {
    request.then((found) => (status = found), (e: unknown) => { lake.report(e) })
  }

  function dismiss(): void {
    accountStorage.setItem(DISMISSED, 'closed')
    isDismissed = true
  }

  $effect(() => {
    void lake.dataVersion
    void streets.all
    show(readStreetLabels())
  })
  $effect(() => {
    if (!status?.pending) return
    const timer = setTimeout(() => { show(readStreetLabels()) }, status.problem ? POLL_MILLIS_AFTER_FAILURE : POLL_MILLIS)
    return () => { clearTimeout(timer) }
  })
</script>

{#if status && (isOffer ? status.pending || (canOffer && !isDismissed) : !lacksMap)}
  <div class={{ card: isOffer }} data-testid="street-labels">
    {#if status.problem}
      <p class="wrong" role="alert">{status.problem}</p>
      <button class="link" onclick={() => { show(allowStreetLookups(status?.allowed ? host : '')) }}>{s.retry}</button>
    {:else if status.pending}
      <p role="status">{s.pending(status.pending)}</p>
    {:else if !isOffer && status.unnamed}
      <p>{s.labelled(status.labelled, status.unnamed)}</p>
    {/if}
    {#if lacksMap}
      <p>{s.offer} {#if lake.isOwner}<a class="link" href="#/settings/streets">{w.map.addStreets}</a>{:else}{s.askAdministrator}{/if}</p>
      {#if lake.isOwner && streets.loaded && !streets.all.server}<StreetsPreset />{/if}
    {:else if host}
      <p class="dim">{status.allowed ? s.allowed(host) : s.consent(host)}</p>
      <button class="button" onclick={() => { show(allowStreetLookups(status?.allowed ? '' : host)) }}>{status.allowed ? s.stop : s.allow}</button>
    {/if}
    {#if isOffer && !status.pending}<button class="link" onclick={dismiss}>{s.dismiss}</button>{/if}
  </div>
{/if}

<style>
  div {
    display: grid;
    justify-items: start;
    gap: var(--s8);
    padding: var(--s8) var(--s12);
  }

  .card {
    margin-top: var(--s12);
    padding: var(--s12) var(--s16);
  }
</style>
