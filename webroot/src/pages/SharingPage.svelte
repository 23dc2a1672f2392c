<script lang="ts">
  import { ApiError } from '../api/http'
  import { listZones } from '../api/privacy-zones'
  import { listShares, previewShare, revokeShare, type Share } from '../api/shares'
  import Trouble from '../devices/Trouble.svelte'
  import { distanceText, isoOf, today } from '../words/format'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { shareDialog } from '../sharing/dialog.svelte'
  import { sharingError } from '../sharing/errors'
  import LinkRow from '../sharing/LinkRow.svelte'
  import { linkName } from '../sharing/links'
  import PreviewDialog from '../sharing/PreviewDialog.svelte'
  import ShareButton from '../sharing/ShareButton.svelte'
  import { zoneName } from '../sharing/zones'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { Polled } from '../state/polled.svelte'
  import { href } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** The account's share links, beside a summary of its privacy zones. */
  const s = w.sharing
  const POLL_INTERVAL = 10_000
  const links = new Polled(listShares, POLL_INTERVAL)
  const zones = new Polled(listZones, POLL_INTERVAL)
  let previewed = $state.raw<Share | undefined>()
  let revoking = $state.raw<Share | undefined>()
  let isAsking = $state(false)
  let list: HTMLElement

  const lastDay = $derived(isoOf(lake.life?.lastLocated ?? today()))

  $effect(() => links.poll())
  $effect(() => void places.load())
  $effect(() => zones.poll())
  /** The dialog may have created a link. */
  $effect(() => (shareDialog.subject ? () => void links.load() : undefined))

  async function revoke(share: Share) {
    try {
      await revokeShare(share.id)
    } catch (e) {
      if (!(e instanceof ApiError && e.code === 'share-unknown')) return toasts.error(sharingError(e), { label: w.tryAgain, run: () => void revoke(share) })
    }
    links.set(links.latest?.filter((other) => other.id !== share.id) ?? [])
    toasts.info(share.expired ? s.list.removed : s.list.revoked)
    list?.focus({ preventScroll: true })
  }

  function ask(share: Share) {
    if (share.expired) void revoke(share)
    else [revoking, isAsking] = [share, true]
  }
</script>

<div class="page" data-idle={!!links.latest && !!zones.latest}>
  <h1 class="large"><b>{w.pages.sharing}</b></h1>
  <p class="lead dim">{s.lead}</p>
  <p class="actions"><ShareButton subject={{ from: lastDay, to: lastDay }} label={s.share.days} /><ShareButton subject={{ live: true }} label={s.share.live} /></p>
  <div class="columns">
    <section tabindex="-1" bind:this={list}>
      <h2>{s.links}</h2>
      {#if links.error}<p class="wrong" role="alert">{links.error} <button class="link" onclick={() => links.load()}>{w.tryAgain}</button></p>{/if}
      {#if links.latest?.length}
        <ul class="rows">{#each links.latest as share (share.id)}<LinkRow {share} onpreview={() => (previewed = share)} onrevoke={() => ask(share)} />{/each}</ul>
        <p class="small dim">{s.list.lost}</p>
      {:else if links.latest}
        <p data-testid="no-links">{s.list.none} <span class="dim">{s.list.noneText}</span></p>
      {:else if !links.error}
        <div class="skeleton"></div>
      {/if}
    </section>
    <section>
      <h2>{w.pages.zones}</h2>
      <p class="dim">{s.zones.lead}</p>
      {#if zones.latest && !zones.latest.some((zone) => zone.enabled)}<Trouble>{s.summary.noZone}</Trouble>{/if}
      <table class="facts">
        <tbody>
          {#each zones.latest ?? [] as zone (zone.id)}
            <tr><th><a class="link" href={href('zones', zone.id)}><bdi>{zoneName(zone, places.all)}</bdi></a></th><td class="dim">{zone.enabled ? distanceText(zone.radius) : s.zones.off}</td></tr>
          {/each}
        </tbody>
      </table>
      <p><a class="button" href="#/zones">{s.summary.editZones}</a></p>
    </section>
  </div>
</div>

{#if previewed}
  {const { id } = $derived(previewed)}
  <PreviewDialog load={() => previewShare(id)} onclose={() => (previewed = undefined)} />
{/if}
<ConfirmDialog bind:open={isAsking} title={revoking ? s.list.revokeTitle(linkName(revoking)) : s.list.revoke} confirm={s.list.revoke} onconfirm={() => revoking && revoke(revoking)}>{s.list.revokeText}</ConfirmDialog>

<style>
  .lead {
    max-width: 760px;
  }

  section {
    display: grid;
    align-content: start;
    gap: var(--s8);
    margin-top: var(--s16);
    outline: 0;
  }

  th {
    overflow-wrap: anywhere;
  }

  .skeleton {
    height: 96px;
  }
</style>
