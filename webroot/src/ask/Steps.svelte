<script lang="ts">
  import Check from '@lucide/svelte/icons/check'
  import Ellipsis from '@lucide/svelte/icons/ellipsis'
  import X from '@lucide/svelte/icons/x'
  import SearchAnswer from '../answers/SearchAnswer.svelte'
  import { describeArguments, nameTool, type Turn } from '../logic/ask'
  import { w } from '../words'

  /** The tool calls of a turn. An exact answer among them is the lake's own card, which also says what was asked. */
  let { turn }: { turn: Turn } = $props()

  const ICONS = { running: Ellipsis, done: Check, failed: X, cancelled: X }
</script>

<ol aria-label={w.ask.steps}>
  {#each turn.steps as step (step.number)}
    {const state = $derived(step.state === 'running' && turn.state !== 'running' ? 'cancelled' : step.state)}
    {const hasCard = $derived(!!(step.answer ?? step.unanswered))}
    {const Icon = $derived(ICONS[state])}
    <li data-testid="ask-step" data-state={state}>
      <div class={['note small', { ok: state === 'done', bad: state === 'failed' }]}>
        <Icon size={16} strokeWidth={2} aria-hidden="true" />
        <div>
          <p>{nameTool(step)} {#if !hasCard}<bdi class="dim">{describeArguments(step)}</bdi>{/if} <span class={{ 'visually-hidden': state === 'done' }}>({w.ask.stepStates[state]})</span></p>
          {#if step.error}<details class="dim"><summary>{w.ask.stepError}</summary><p lang="en">{step.error}</p></details>{/if}
          {#if step.shortened}<p class="dim">{w.ask.shortened}</p>{/if}
        </div>
      </div>
      {#if hasCard}<SearchAnswer outcome={step} caption={w.ask.exact} />{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
  }

  summary {
    padding-block: 2px;
    cursor: pointer;
  }

  .note {
    gap: var(--s8);
  }
</style>
