<script lang="ts">
  import Pause from '@lucide/svelte/icons/pause'
  import Play from '@lucide/svelte/icons/play'
  import type { Snippet } from 'svelte'
  import type { Town as TownType } from '../api/types'
  import Rich from '../parts/Rich.svelte'
  import SampleBadge from '../parts/SampleBadge.svelte'
  import Town from '../parts/Town.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import SideList, { type Row } from './SideList.svelte'

  interface Props {
    width: number
    height: number
    idle: boolean
    /** Height of the ribbon, which decides how much is left for the map. In pixels. */
    ribbonHeight: number
    /** What lies under the headline: the sea, or the land of a town. */
    isOnLand?: boolean
    headline: string[]
    /** The addresses that parts of the headline lead to, by their index. */
    headlineLinks?: Record<number, string>
    homes: TownType[]
    playing: boolean
    onplay: () => void
    sideTitle: string
    rows: Row[]
    map: Snippet
    card?: Snippet | undefined
    /** A row of years above, on phones. */
    years?: Snippet | undefined
    said: Snippet
    ribbon: Snippet
  }
  /** The page of a life: the map above, the ribbon below, and one sentence between them. */
  let { width = $bindable(), height = $bindable(), idle, ribbonHeight, isOnLand = false, headline, headlineLinks = {}, homes, playing, onplay, sideTitle, rows, map, card, years, said, ribbon }: Props = $props()

  const TOLD = 108
  const isPhone = $derived(width <= 700)
  const hasSide = $derived(width > 900)
  const band = $derived(isPhone ? 0 : TOLD + ribbonHeight)
</script>

{#snippet sample()}{#if lake.summary?.sample}<div class="sample"><SampleBadge /></div>{/if}{/snippet}

<div class="life" bind:clientWidth={width} bind:clientHeight={height} style:--band="{band}px" style:--under="var(--{isOnLand ? 'ground' : 'water'})" data-idle={idle}>
  {#if width}
    <div class="picture">
      {@render map()}
      <div class="scrim"></div>
      <header>
        <h1 class="large">{#each headline as line, i (i)}<span>{#if headlineLinks[i]}<a href={headlineLinks[i]}><Rich text={line} /></a>{:else}<Rich text={line} />{/if}</span>{' '}{/each}</h1>
        {#if homes.length}<p class="homes dim">{w.life.homes} {#each homes as h, i (i)}{i ? (i === homes.length - 1 ? ` ${w.and} ` : ', ') : ''}<Town name={h.name} hue={h.hue} />{/each}</p>{/if}
        {#if !isPhone}{@render sample()}{/if}
      </header>
      {#if hasSide && card}<div class="latest">{@render card()}</div>{/if}
    </div>
    <section class="band" aria-label={w.life.title}>
      {#if isPhone && years}{@render years()}{/if}
      <div class="told">
        <button class="button primary icon" aria-label={playing ? w.life.pause : w.life.play} onclick={onplay} data-testid="play">{#if playing}<Pause size={18} />{:else}<Play size={18} />{/if}</button>
        <p class="say" aria-live={playing ? 'off' : 'polite'} data-testid="told">{@render said()}</p>
        {#if hasSide}<h2>{sideTitle}</h2>{/if}
      </div>
      {@render ribbon()}
      {#if hasSide || isPhone}<div class="side">{#if isPhone}<h2>{sideTitle}</h2>{/if}<SideList {rows} /></div>{/if}
      {#if isPhone}{@render sample()}{/if}
    </section>
  {/if}
</div>

<style>
  h1 a {
    text-decoration: underline 2px var(--edge);
    text-underline-offset: 0.14em;
    pointer-events: auto;
  }

  h1 a:hover {
    text-decoration-color: var(--accent);
  }

  .life {
    position: relative;
    height: 100%;
    overflow: hidden;
  }

  .picture {
    position: absolute;
    inset: 0 0 var(--band);
  }

  .scrim {
    position: absolute;
    inset: 0;
    pointer-events: none;
    background: linear-gradient(90deg, var(--under) 0, color-mix(in srgb, var(--under) 80%, transparent) 24%, transparent 36%);
  }

  header {
    position: absolute;
    top: var(--s24);
    inset-inline-start: var(--s24);
    width: 440px;
    pointer-events: none;
  }

  h1 span {
    display: block;
  }

  .homes {
    max-width: 380px;
    margin-top: var(--s16);
  }

  .homes :global(.town) {
    color: var(--text);
    font-weight: 560;
  }

  .sample {
    margin-top: var(--s16);
    pointer-events: auto;
  }

  .latest {
    position: absolute;
    top: var(--s24);
    inset-inline-end: var(--s24);
    width: 288px;
  }

  .band {
    position: absolute;
    inset: auto 0 0;
    height: var(--band);
    padding: 0 var(--s24);
    border-top: 1px solid var(--line);
    background: var(--ground);
  }

  .told {
    display: flex;
    align-items: center;
    gap: var(--s16);
    height: 64px;
  }

  .told h2 {
    flex: none;
    width: 226px;
    margin-inline-start: auto;
    white-space: nowrap;
  }

  .say {
    min-width: 0;
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }

  .say :global(b) {
    margin-inline-end: var(--s8);
  }

  .say :global(a:hover b) {
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  .side {
    position: absolute;
    top: 84px;
    inset-inline-end: var(--s24);
    width: 226px;
  }

  @media (max-width: 1100px) {
    header {
      width: 300px;
    }

    .latest {
      width: 256px;
    }
  }

  @media (max-width: 700px) {
    .life {
      overflow: auto;
    }

    .picture {
      position: sticky;
      top: 0;
      height: 36vh;
      min-height: 220px;
    }

    .scrim {
      background: linear-gradient(var(--under) 22%, transparent 34%);
    }

    header {
      top: 20px;
      inset-inline: 20px;
      width: auto;
    }

    h1 span {
      display: inline;
      white-space: nowrap;
    }

    .homes {
      display: none;
    }

    .band {
      position: relative;
      z-index: 1;
      height: auto;
      margin-top: -12px;
      padding: 0 20px 24px;
      border: 0;
      border-radius: var(--r) var(--r) 0 0;
      box-shadow: var(--shadow);
    }

    .told {
      height: 72px;
    }

    .told .button {
      order: 2;
      margin-inline-start: auto;
    }

    .say > :global(span) {
      display: block;
    }

    .side {
      position: static;
      width: auto;
      margin-top: var(--s16);
    }
  }
</style>
