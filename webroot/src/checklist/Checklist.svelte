<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle'
  import CircleCheck from '@lucide/svelte/icons/circle-check'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import DismissButton from './DismissButton.svelte'
  import { checklist } from './steps.svelte'

  /** The steps of the first run. It shows nothing once they are finished or dismissed. */
  const s = w.settings.checklist
  checklist.follow()
</script>

{#if checklist.isOpen && checklist.steps && !checklist.isFinished}
  <div class="card" role="region" aria-label={s.title} data-testid="checklist">
    <div class="head">
      <h2>{s.title}</h2>
      <span class="dim num">{checklist.progress}</span>
      <DismissButton />
    </div>
    <ol>
      {#each checklist.steps as { key, href, isDone } (key)}
        {const Icon = $derived(isDone ? CircleCheck : Circle)}
        <li class={['note', { done: isDone }]} data-done={isDone}>
          <Icon size={20} strokeWidth={1.75} aria-hidden="true" />
          {#if isDone}
            <span class="dim">{s.steps[key].name}<span class="visually-hidden">: {s.done}</span></span>
          {:else}
            <div>
              <a class="link" {href}>{s.steps[key].name}</a>
              <p class="dim small">{s.steps[key].text} {#if key === 'connections' && lake.isOwner}<a class="link" href="#/settings/immich">{s.immich}</a>{/if}</p>
            </div>
          {/if}
        </li>
      {/each}
    </ol>
  </div>
{/if}

<style>
  .card {
    position: relative;
    margin-bottom: var(--s24);
    padding: var(--s8) var(--s8) var(--s16) var(--s16);
  }

  .head {
    display: flex;
    align-items: center;
    gap: var(--s12);
  }

  .head h2 {
    margin: 0;
    padding: 0;
  }

  .head span {
    margin-inline-end: auto;
  }

  ol {
    display: grid;
    gap: var(--s12);
    margin: var(--s4) 0 0;
    padding: 0;
  }

  li {
    color: var(--dim);
  }

  .done {
    color: var(--ok);
  }
</style>
