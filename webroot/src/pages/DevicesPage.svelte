<script lang="ts">
  import Smartphone from '@lucide/svelte/icons/smartphone'
  import Connect from '../devices/Connect.svelte'
  import DeviceRow from '../devices/DeviceRow.svelte'
  import OneDevice from '../devices/OneDevice.svelte'
  import { headlineOf, isOwnTracker } from '../logic/live'
  import Rich from '../parts/Rich.svelte'
  import ShareButton from '../sharing/ShareButton.svelte'
  import { devices } from '../state/devices.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** The devices that send live and the way to connect one, or a single device. */
  const id = $derived(router.route.id)
  const device = $derived(devices.find(id))
  const [title, lead] = $derived(headlineOf(devices.all ?? [], devices.now))

  $effect(() => devices.poll())
</script>

{#key id}
  <div class="page" data-idle={!!devices.all}>
    {#if id}<p><a class="link" href="#/devices">{w.pages.devices}</a></p>{/if}
    {#if devices.error}<p class="wrong" role="alert">{devices.error}</p>{/if}
    {#if !devices.all}
      <h1 class="large"><b>{w.pages.devices}</b></h1>
      <div class="columns"><div class="skeleton"></div></div>
    {:else if device}
      <OneDevice {device} />
    {:else if id}
      <h1 class="large"><Rich text={w.live.titles.unknown} /></h1>
    {:else}
      <h1 class="large"><Rich text={title} /></h1>
      <p class="lead dim">{lead}</p>
      {#if devices.all.length}<p class="actions"><a class="button" href="#/geofences">{w.pages.geofences}</a><a class="button" href="#/family">{w.pages.family}</a>{#if devices.all.some(isOwnTracker)}<ShareButton subject={{ live: true }} label={w.sharing.share.live} />{/if}</p>{/if}
      <div class="columns">
        {#if devices.all.length}
          <ul class="rows" data-testid="devices">{#each devices.all as d (d.id)}<DeviceRow device={d} />{/each}</ul>
        {:else}
          <div class="none">
            <Smartphone size={32} strokeWidth={1.75} aria-hidden="true" />
            <p class="lead"><b>{w.live.none}</b></p>
            <p class="dim">{w.live.noneText}</p>
          </div>
        {/if}
        <aside><Connect /></aside>
      </div>
    {/if}
  </div>
{/key}

<style>
  .skeleton,
  .none {
    height: 296px;
  }

  .none {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: var(--s8);
    border: 1px solid var(--line);
    border-radius: var(--r);
    text-align: center;
  }

  .none p {
    max-width: 440px;
  }

  @media (max-width: 900px) {
    aside:has(:global(.card)) {
      order: -1;
    }

    .none {
      display: none;
    }
  }
</style>
