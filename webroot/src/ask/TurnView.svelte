<script lang="ts">
  import { describeProgress, type Turn } from '../logic/ask'
  import { w } from '../words'
  import FaultText from './FaultText.svelte'
  import Prose from './Prose.svelte'
  import Steps from './Steps.svelte'

  interface Props {
    turn: Turn
    onstop: () => void
    /** Undefined if the question cannot be asked again. */
    onretry: (() => void) | undefined
  }
  /** One question with its steps and its reply. Stop is at the top, where it does not move while the turn grows. */
  let { turn, onstop, onretry }: Props = $props()
</script>

<div class="turn" data-testid="ask-turn" data-state={turn.state}>
  <div class="question">
    <h3 tabindex="-1"><bdi>{turn.question}</bdi></h3>
    {#if turn.state === 'running'}<button class="button" onclick={onstop} data-testid="ask-stop">{w.ask.stop}</button>{/if}
  </div>
  {#if turn.steps.length}<Steps {turn} />{/if}
  {#if turn.reply ?? turn.parts.length}<Prose {turn} />{/if}
  {#if turn.fault}<FaultText fault={turn.fault} />{:else if !turn.reply}<p class="small dim" data-testid="ask-progress">{describeProgress(turn)}</p>{/if}
  {#if onretry && (turn.state === 'failed' || turn.state === 'stopped')}<p><button class="link" onclick={onretry}>{w.tryAgain}</button></p>{/if}
</div>

<style>
  .turn {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s8);
    padding: var(--s8) 0 var(--s16);
    border-top: 1px solid var(--line);
  }

  .question {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s16);
    min-height: var(--control);
  }

  h3 {
    outline: 0;
    color: var(--text);
    font: 620 var(--t16);
    scroll-margin-block: var(--s64) 30vh;
  }
</style>
