<script lang="ts">
  import Smartphone from '@lucide/svelte/icons/smartphone'
  import { type Carried, type Device, sourceOf } from '../api/settings'
  import { deviceName } from '../logic/devices'
  import { connectedText, troubleOf } from '../logic/live'
  import { correct } from '../state/corrections.svelte'
  import { devices as live } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  interface Props {
    devices: Device[] | undefined
    carried: Carried[]
  }
  /** The devices that recorded something, and when the person had each with them. */
  let { devices, carried }: Props = $props()
  const s = w.settings
  let busy = $state('')

  const yearsOf = (d: Device) => {
    const years = carried.filter((c) => c.device === d.id).flatMap((c) => [Number(c.from.slice(0, 4)), Number(c.to.slice(0, 4))])
    return years.length ? s.years(Math.min(...years), Math.max(...years)) : undefined
  }

  /** The latest one first, those of others last. */
  const lastDay = (d: Device) => carried.findLast((c) => c.device === d.id)?.to ?? ''
  const sorted = $derived(devices?.toSorted((a, b) => lastDay(b).localeCompare(lastDay(a))))
  /** A live device gives its name to the devices in its data, followed by the sender if it has several. */
  const isLive = (d: Device) => !!live.all?.some(({ name }) => d.label === name || d.label.startsWith(`${name} (`))
  const past = $derived(sorted?.filter((d) => !isLive(d)) ?? [])

  const troubled = $derived(live.all?.filter((d) => troubleOf(d, live.now)).map((d) => d.name) ?? [])

  /** Says that all days this device recorded are the person's. */
  async function carry(d: Device) {
    busy = d.id
    try {
      const source = await sourceOf(d.id)
      if (source) await correct([{ kind: 'carry-device', start: '1970-01-01T00:00:00Z', end: '2100-01-01T00:00:00Z', source, device: d.id }], s.carriedNow(deviceName(d)))
    } catch (e) {
      lake.report(e)
    }
    busy = ''
  }
</script>

{#snippet row(d: Device)}
  {const years = $derived(yearsOf(d))}
  <span class="what"><Smartphone size={20} strokeWidth={1.75} aria-hidden="true" /><span>{deviceName(d)} <span class="dim">{years ? s.withYou(years) : s.notWithYou}</span></span></span>
  {#if !years}<button class="link" disabled={busy === d.id} aria-label="{s.itWasMe}: {deviceName(d)}" onclick={() => carry(d)}>{s.itWasMe}</button>{/if}
{/snippet}

<Section title={s.devices} items={sorted?.filter(isLive)} {row}>
  <div class="line">
    <span>{connectedText(live.all ?? [])} {#if troubled.length}<span class="dim">{w.live.lookAt(w.list(troubled))}</span>{/if}</span>
    <a class="link" href="#/devices">{live.all?.length ? s.show : w.live.connect.title}</a>
  </div>
  {#each ['geofences', 'family'] as const as page (page)}
    <div class="line"><span>{w.pages[page]} <span class="dim">{w[page].teaser}</span></span><a class="link" href="#/{page}" aria-label="{s.show}: {w.pages[page]}">{s.show}</a></div>
  {/each}
</Section>
{#if past.length}
  <Section title={s.pastDevices} items={past} {row}><p class="line small dim">{s.pastDevicesText}</p></Section>
{/if}

<style>
  .what {
    display: flex;
    align-items: center;
    gap: var(--s8);
  }

  .what > :global(svg) {
    flex: none;
  }
</style>
