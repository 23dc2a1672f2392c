<script lang="ts">
  import MessageCircleQuestionMark from '@lucide/svelte/icons/message-circle-question-mark'
  import { onMount, tick } from 'svelte'
  import { describeProgress, findHost, MAX_QUESTION_LENGTH } from '../logic/ask'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import ConsentForm from './ConsentForm.svelte'
  import { askStatus, conversation } from './conversation.svelte'
  import TurnView from './TurnView.svelte'

  interface Props {
    /** The search text, trimmed. */
    text: string
    /** Whether the exact answer to the text is shown. */
    isAnswered: boolean
    /** Whether the search has ended without an exact answer. */
    isUnanswered: boolean
    /** Whether the text is a question. Only then is a missing model or consent mentioned. */
    isQuestion: boolean
  }
  /** The offer to ask the language model, and the conversation with it. Only a click or a key press sends anything. */
  let { text, isAnswered, isUnanswered, isQuestion }: Props = $props()

  const s = w.ask
  const id = $props.id()
  let root: HTMLElement
  let field = $state<HTMLInputElement>()
  let followUp = $state('')
  let isConsenting = $state(false)

  const status = $derived(askStatus.latest)
  const model = $derived(status?.model)
  const isAllowed = $derived(!!model && !!status?.kinds.length)
  const turns = $derived(conversation.topic === text ? conversation.turns : [])
  const last = $derived(turns.at(-1))
  const isRunning = $derived(last?.state === 'running')

  onMount(() => void askStatus.load())
  $effect(() => {
    void text
    ;[followUp, isConsenting] = ['', false]
    return () => conversation.stop()
  })

  /** The control that had the focus is gone, so the focus moves to the last question. That also closes a phone's keyboard. */
  async function showLastTurn(keepsFocus = false) {
    await tick()
    const heading = [...root.querySelectorAll<HTMLElement>('h3[tabindex]')].at(-1)
    if (!keepsFocus) heading?.focus({ preventScroll: true })
    heading?.scrollIntoView({ block: 'nearest' })
  }

  function ask(question: string, keepsFocus = false) {
    if (!turns.length) conversation.reset(text, isAnswered)
    void conversation.ask(question)
    void showLastTurn(keepsFocus)
  }

  function askFollowUp(e: SubmitEvent) {
    e.preventDefault()
    if (isRunning || !followUp.trim()) return
    ask(followUp.trim(), document.activeElement === field && matchMedia('(pointer: fine)').matches)
    followUp = ''
  }

  function stop() {
    conversation.stop()
    void showLastTurn()
  }

  function retry() {
    void conversation.retry()
    void showLastTurn()
  }

  async function closeConsent() {
    isConsenting = false
    await tick()
    root.querySelector<HTMLElement>('.offer button, form input')?.focus()
  }
</script>

<div class="ask" bind:this={root} data-testid="ask">
  {#if turns.length}
    <section aria-labelledby="{id}-title">
      <h2 class="visually-hidden" id="{id}-title">{s.conversation}</h2>
      {#each turns as turn, i (i)}<TurnView {turn} onstop={stop} onretry={turn === last && isAllowed ? retry : undefined} />{/each}
    </section>
  {/if}
  {#if model && isAllowed}
    {#if turns.length || isAnswered}
      <form onsubmit={askFollowUp}>
        <input class="input" bind:this={field} bind:value={followUp} maxlength={MAX_QUESTION_LENGTH} placeholder={s.followUp} aria-label={s.followUp} aria-describedby="{id}-recipient" autocomplete="off" enterkeyhint="send" data-testid="ask-follow-up" />
        <button class="button" disabled={isRunning}>{s.ask}</button>
        <p class="small dim" id="{id}-recipient">{s.sendsFollowUp(model.model, findHost(model.url))}</p>
      </form>
    {:else if isUnanswered}
      <p class="offer">
        <button class="button" aria-describedby="{id}-recipient" onclick={() => ask(text)} data-testid="ask-start"><MessageCircleQuestionMark size={18} strokeWidth={1.75} aria-hidden="true" />{s.ask}</button>
        <span class="small dim" id="{id}-recipient">{s.sends(model.model, findHost(model.url))}</span>
      </p>
    {/if}
  {:else if model && isConsenting}
    <div class="card"><ConsentForm {model} onclose={closeConsent} /></div>
  {:else if model && (turns.length || (isUnanswered && isQuestion))}
    <p class="offer quiet small dim" data-testid="ask-hint">
      {status?.consentExpired ? s.consent.expired : s.consent.offer(model.model)}
      <button class="link" onclick={() => (isConsenting = true)}>{s.consent.choose}</button>
    </p>
  {:else if status && isUnanswered && isQuestion && lake.isOwner}
    <p class="offer quiet small dim" data-testid="ask-hint">{s.hint} <a class="link" href="#/settings/language-model">{s.model.add}</a></p>
  {/if}
  <p class="visually-hidden" role="status">{last && !last.fault ? describeProgress(last) : ''}</p>
</div>

<style>
  .ask {
    max-width: 800px;
    overflow-wrap: anywhere;
  }

  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s4) var(--s8);
    margin-bottom: var(--s24);
  }

  input::placeholder {
    color: var(--dim);
    opacity: 1;
  }

  form p {
    grid-column: span 2;
  }

  .offer {
    display: flex;
    align-items: center;
    gap: var(--s4) var(--s12);
    margin-bottom: var(--s16);
  }

  .quiet {
    flex-wrap: wrap;
  }

  .card {
    margin-bottom: var(--s16);
    padding: var(--s8) var(--s16);
  }
</style>
