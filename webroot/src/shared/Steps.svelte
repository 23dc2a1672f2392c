<script lang="ts">
  import { clock, distanceText, spanText } from '../words/format'
  import { MODE_LINES } from '../map/modes'
  import type { Colour } from '../map/scene'
  import { w } from '../words'
  import { isRoute, lengthOf, nameOf, type Step, stepsOf } from './scene'
  import type { SharedDay, SharedStay } from './view'

  interface Props {
    day: SharedDay
    chosen: Step | undefined
    colourOf: (stay: SharedStay) => Colour
    onchoose: (step: Step) => void
  }
  /** The stays and routes of a day. */
  let { day, chosen, colourOf, onchoose }: Props = $props()
</script>

<ol data-testid="shared-steps">
  {#each stepsOf(day) as step (step)}
    <li>
      <button aria-pressed={step === chosen} onclick={() => onchoose(step)}>
        <time class="dim num" datetime={step.start}>{clock(step.start, step.zone)}</time>
        {#if isRoute(step)}
          <svg width="12" height="24" aria-hidden="true"><path d="M6 0v24" stroke="currentColor" stroke-width="2" stroke-dasharray={MODE_LINES[step.mode].dash?.map((d) => Math.max(1.5, d * 2.2)).join(' ')} /></svg>
          <span class="dim">{w.modes[step.mode]}, {distanceText(step.distance_m)}</span>
        {:else}
          {const name = $derived(nameOf(step))}
          <i class="dot" style:--c="var({colourOf(step)})"></i>
          <span><strong>{name}</strong> {#if step.town && !name.includes(step.town)}<span class="dim small">{step.town}</span>{/if}</span>
        {/if}
        <span class="dim num length">{lengthOf(step) ? spanText(lengthOf(step)) : ''}</span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    margin: var(--s4) calc(-1 * var(--s8)) var(--s8);
  }

  button {
    display: grid;
    grid-template-columns: var(--clock) 12px minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s12);
    width: 100%;
    min-height: 36px;
    padding: var(--s4) var(--s8);
    border: 0;
    border-radius: var(--r);
    background: none;
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }

  button:hover,
  [aria-pressed='true'] {
    background: var(--press);
  }

  time,
  .length {
    white-space: nowrap;
  }
</style>
