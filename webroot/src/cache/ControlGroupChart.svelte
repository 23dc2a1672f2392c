<script lang="ts">
  import type { TestGroup, Warmer } from '../api/cache'
  import { percent, points } from '../logic/cache'
  import Rich from '../parts/Rich.svelte'
  import { w } from '../words'

  /** Hits with warming and without it, measured at the same time. */
  let { control }: { control: Warmer['control'] } = $props()
  const s = w.settings.cachePage
  const pays = $derived((control.gainPp ?? 0) >= 0)
</script>

{#snippet line(name: string, kind: string, group: TestGroup)}
  <p class="num"><span>{name}</span> <span class="dim">{group.hitRatio === null ? s.noRequests : `${s.hit(percent(group.hitRatio))} ${s.ofRequests(group.requests)}`}</span></p>
  <div class="progress" aria-hidden="true"><i class={kind} style:width="{(group.hitRatio ?? 0) * 100}%"></i></div>
{/snippet}

<figure data-testid="control">
  <h3>{s.control}</h3>
  {@render line(s.warmed, 'warmed', control.warmed)}
  {@render line(s.spared, 'spared', control.spared)}
  {#if control.gainPp !== null}<p class={['gain num', { pays }]}><Rich text={s.gain(points(control.gainPp))} /></p>{/if}
  <p lang="en">{control.sentence}</p>
  <p class="small dim">{s.controlText}</p>
</figure>

<style>
  figure {
    display: grid;
    align-content: start;
    gap: var(--s8);
  }

  .num {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s12);
  }

  .spared {
    background: var(--edge);
  }

  .gain {
    justify-content: flex-start;
    color: var(--bad);
  }

  .pays {
    color: var(--ok);
  }
</style>
