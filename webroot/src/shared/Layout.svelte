<script lang="ts">
  import Minus from '@lucide/svelte/icons/minus'
  import Plus from '@lucide/svelte/icons/plus'
  import type { Snippet } from 'svelte'
  import { dateTime } from '../words/format'
  import MapFrame from '../map/MapFrame.svelte'
  import type { MapProps } from '../map/props'
  import Sheet from '../parts/Sheet.svelte'
  import type { StreetMaps } from '../streets/maps'
  import { w } from '../words'
  import { titleOf, type View } from './view'

  interface Props extends Omit<MapProps, 'label' | 'start'> {
    view: View
    streets: StreetMaps
    /** Undefined if there is nothing on the map. */
    start: MapProps['start'] | undefined
    /** The size of the map. */
    width?: number
    height?: number
    sheet?: 'title' | 'half' | 'full'
    above?: Snippet
    notice: Snippet | undefined
    /** Icon buttons on the map. */
    tools: Snippet
    children: Snippet
  }
  /** The title and text of a shared view beside its map. */
  let { view, start, events, map = $bindable(), width = $bindable(0), height = $bindable(0), sheet = 'half', above, notice, tools, children, ...rest }: Props = $props()

  const WORLD = { lon: 10, lat: 30, zoom: 1 }
  let idle = $state(false)

  /** Lowers the sheet of a phone if it covers the map. */
  export function revealMap(): void {
    if (sheet === 'full') sheet = 'half'
  }
</script>

<div class="with-map" data-idle={idle} data-testid="shared-view">
  <Sheet label={titleOf(view)} bind:height={sheet}>
    {#if above}<p class="above">{@render above()}</p>{/if}
    <h1>{titleOf(view)}</h1>
    {@render notice?.()}
    {@render children()}
    <p class="dim small expiry">{w.shared.expires(dateTime(view.expires))}</p>
  </Sheet>
  <div class={['map-side', { tall: sheet === 'title' }]} bind:clientWidth={width} bind:clientHeight={height}>
    {#if width && height}<MapFrame {...rest} bind:map start={start ?? WORLD} label={w.shared.map} events={{ ...events, idle: (is) => (idle = is) }} />{/if}
    <div class="tools">
      <button class="button icon" aria-label={w.map.nearer} title={w.map.nearer} onclick={() => map?.zoomBy(1)}><Plus size={20} strokeWidth={1.75} /></button>
      <button class="button icon" aria-label={w.map.farther} title={w.map.farther} onclick={() => map?.zoomBy(-1)}><Minus size={20} strokeWidth={1.75} /></button>
      {@render tools()}
    </div>
  </div>
</div>

<style>
  h1 {
    overflow-wrap: anywhere;
  }

  .expiry {
    margin-top: var(--s16);
  }

  .tools {
    position: absolute;
    inset: var(--s12) var(--s12) auto auto;
    display: grid;
    gap: var(--s8);
  }

  /* The map ends at the sheet, so that its middle and its attribution can be seen. */
  @media (max-width: 700px) {
    .map-side {
      bottom: 56%;
    }

    .tall {
      bottom: 148px;
    }
  }
</style>
