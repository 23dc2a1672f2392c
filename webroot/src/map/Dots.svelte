<script lang="ts">
  import { offsetIn } from '../logic/geo'
  import type { View } from '../logic/url'
  import { w } from '../words'
  import type { Dot } from './scene'

  /** Where somebody is now. The dots lie over the map, so that a message draws no map again. A ring swells once with each. */
  let { dots, view }: { dots: Dot[]; view: View } = $props()
</script>

<div>
  {#each dots as { id, name, description, position, staleAge } (id)}
    {const [x, y] = $derived(offsetIn(view, [position.lon, position.lat]))}
    {const label = $derived(name && staleAge ? `${name}, ${staleAge}` : name)}
    <span class={{ other: name, stale: staleAge }} style:translate="{x}px {y}px" role="img" aria-label={label ?? description ?? w.live.youAreHere} data-testid={name ? 'other-dot' : 'now-dot'}>
      {#if !staleAge}{#key position.time}<i></i>{/key}{/if}
      {#if name}<b class="small">{label}</b>{/if}
    </span>
  {/each}
</div>

<style>
  div {
    position: absolute;
    inset: 0;
    overflow: hidden;
    pointer-events: none;
  }

  span {
    position: absolute;
    top: calc(50% - 8px);
    left: calc(50% - 8px);
    width: 16px;
    height: 16px;
    border: 2px solid var(--ground);
    border-radius: 50%;
    background: var(--text);
  }

  .other {
    background: var(--ground);
    box-shadow: inset 0 0 0 3px var(--text);
  }

  .stale {
    border: 2px dashed var(--dim);
    box-shadow: none;
    color: var(--dim);
  }

  i {
    position: absolute;
    inset: -10px;
    border-radius: 50%;
    background: var(--text);
    opacity: 0.18;
    animation: swell 900ms ease-out;
  }

  b {
    position: absolute;
    top: 20px;
    left: 50%;
    padding: 0 var(--s4);
    border-radius: 4px;
    background: var(--ground);
    white-space: nowrap;
    translate: -50%;
  }

  @keyframes swell {
    40% {
      opacity: 0.1;
      scale: 1.6;
    }
  }
</style>
