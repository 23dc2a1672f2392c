<script lang="ts">
  import type { Device, MadeCorrection } from '../api/settings'
  import type { Place } from '../api/types'
  import { tell } from '../logic/corrections'
  import { deviceName } from '../logic/devices'
  import { dayRange, isoOf, longDay } from '../words/format'
  import Rich from '../parts/Rich.svelte'
  import PersonLink from '../people/PersonLink.svelte'
  import { takeBack } from '../state/corrections.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  interface Props {
    corrections: MadeCorrection[] | undefined
    places: Place[]
    devices: Device[]
  }
  /** What the person corrected, to take it back. */
  let { corrections, places, devices }: Props = $props()
  const s = w.settings
  /** Longer than a life: a correction of all days. */
  const ALWAYS = 40_000
  let busy = $state('')

  function nameOf(id: string): string {
    const device = devices.find((d) => d.id === id)
    return device ? deviceName(device) : s.deviceWithoutName
  }

  async function undo(c: MadeCorrection) {
    busy = c.id
    await takeBack(c.id, c.correction)
    busy = ''
  }
</script>

<Section title={s.corrections} items={corrections} few={3} none={s.correctionsNone}>
  {#snippet row(c)}
    {const { text, days, place, quote, people = [] } = $derived(tell(c.correction, places, nameOf))}
    <span>
      <Rich {text} />
      {#each people as id, i (id)}{i ? ', ' : ''}<PersonLink {id} />{/each}
      {#if quote}<span class="quote">{quote}</span>{/if}
      {#if days && days.to - days.from > ALWAYS}<span class="dim">{s.always}</span>
      {:else if days}<a class="dim" href={href('day', isoOf(days.from))}>{days.from === days.to ? longDay(days.from) : dayRange(days.from, days.to)}</a>
      {:else if place}<a class="dim" href={href('place', place.id)}>{place.town}, {s.visits(place.visits)}</a>{/if}
    </span>
    <button class="link" disabled={busy === c.id} aria-label="{s.takeBack}: {text.replaceAll('*', '')}" onclick={() => undo(c)}>{s.takeBack}</button>
  {/snippet}
</Section>

<style>
  .quote {
    overflow-wrap: anywhere;
  }

  a {
    text-decoration: underline var(--edge);
    text-underline-offset: 4px;
  }

  a:hover {
    color: var(--text);
  }
</style>
