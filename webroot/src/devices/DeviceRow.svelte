<script lang="ts">
  import BatteryFull from '@lucide/svelte/icons/battery-full'
  import BatteryLow from '@lucide/svelte/icons/battery-low'
  import BatteryMedium from '@lucide/svelte/icons/battery-medium'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import HeartPulse from '@lucide/svelte/icons/heart-pulse'
  import Music from '@lucide/svelte/icons/music'
  import Server from '@lucide/svelte/icons/server'
  import Smartphone from '@lucide/svelte/icons/smartphone'
  import type { LiveDevice } from '../api/devices'
  import { percentText } from '../words/format'
  import { findSubject, heardText, isPhoneApp, LOW_BATTERY, troubleOf } from '../logic/live'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import OtherShardNotice from './OtherShardNotice.svelte'
  import Trouble from './Trouble.svelte'

  /** A device in the list: whose it is, where and when it was heard last, and its battery. */
  let { device: d }: { device: LiveDevice } = $props()
  const s = w.live
  const subject = $derived(findSubject(d.app))
  const Icon = $derived(subject ? { health: HeartPulse, music: Music }[subject] : isPhoneApp(d.app) || d.gateway ? Smartphone : Server)
  const trouble = $derived(troubleOf(d, devices.now))
  const gateway = $derived(devices.find(d.gateway))
  const town = $derived(lake.life?.towns.find((t) => t.name === d.position?.town && t.country === d.position.countryCode))
  const about = $derived([d.forwards ? s.passesOn : d.own ? s.you : s.someoneElse, gateway && s.through(gateway.name), d.counts.rejected && s.leftOut(d.counts.rejected)])
</script>

<li>
  <a href={href('devices', d.id)}>
    <Icon size={20} strokeWidth={1.75} aria-hidden="true" />
    <p><b>{d.name}</b> <span class="dim">{about.filter(Boolean).join(', ')}</span></p>
    <p class="where">
      {#if !d.own && !d.forwards}<span>{s.notYourLife}</span>
      {:else if subject}<span>{s.subjects[subject].name}</span>
      {:else if d.position}<span class="town"><i class="dot" style:--c={town && `var(--town${town.hue})`}></i>{d.position.town || w.atSea}</span>{/if}
      <span class="dim">{heardText(d, devices.now)}</span>
    </p>
    <span class={['town num', { low: d.battery && d.battery.percent <= LOW_BATTERY }]}>
      {#if d.battery}
        {const Battery = $derived(d.battery.percent > 66 ? BatteryFull : d.battery.percent > 25 ? BatteryMedium : BatteryLow)}
        <Battery size={20} strokeWidth={1.75} aria-hidden="true" /><span class="visually-hidden">{s.battery}</span>{percentText(d.battery.percent)}
      {/if}
    </span>
    <ChevronRight size={18} strokeWidth={1.75} color="var(--accent)" aria-hidden="true" />
    {#if d.otherShard}<div><OtherShardNotice shard={d.otherShard} /></div>{/if}
    {#if trouble}<div><Trouble>{trouble}</Trouble></div>{/if}
  </a>
</li>

<style>
  a {
    position: relative;
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr) minmax(0, 1fr) 76px 18px;
    align-items: center;
    gap: var(--s8) var(--s16);
    margin: 0 calc(-1 * var(--s12));
    padding: var(--s12);
    border-radius: var(--r);
    transition: background var(--ease);
  }

  a:hover {
    background: var(--press);
  }

  p {
    display: grid;
    overflow-wrap: anywhere;
  }

  div {
    grid-column: 2 / -1;
  }

  .low {
    color: var(--bad);
  }

  @media (max-width: 700px) {
    a {
      grid-template-columns: 20px minmax(0, 1fr) auto 18px;
      gap: var(--s4) var(--s12);
    }

    .where {
      display: flex;
      flex-wrap: wrap;
      grid-area: 2 / 2 / auto / -1;
      column-gap: var(--s8);
    }
  }
</style>
