<script lang="ts">
  import Check from '@lucide/svelte/icons/check'
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { archivesOf, partsText } from '../logic/archives'
  import { dayOf } from '../words/format'
  import { foundText } from '../logic/handover'
  import { hasAssumption, noteLanguage, noteText } from '../logic/ledger'
  import type { Period } from '../logic/life'
  import FilePicker from '../parts/FilePicker.svelte'
  import { foundDays } from '../state/found.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { handover } from '../upload/handover.svelte'
  import { uploads } from '../upload/uploads.svelte'
  import { w } from '../words'
  import Account from './Account.svelte'
  import FileList from './FileList.svelte'
  import FoundYears from './FoundYears.svelte'
  import ImportFindings from './ImportFindings.svelte'
  import { endOf, stateOf } from '../logic/telling'

  /** Everything that is handed over and read, told as one thing: how far it is, what is missing, and how it ended. */
  const found = foundDays()
  let open = $state(false)

  const days = $derived.by(() => {
    const changed = imports.changed
    return changed ? found.all.filter((d) => d >= dayOf(changed.from) && d < dayOf(changed.to)) : []
  })
  const period = $derived.by((): Period | undefined => {
    const [from, to] = [days[0], days.at(-1)]
    return from === undefined || to === undefined ? undefined : { from, to }
  })
  const isOver = $derived(handover.phase === 'over' || handover.phase === 'none')
  const told = $derived(isOver ? endOf(handover, uploads.interrupted.length) : stateOf(handover, !!lake.life))
  const hasFound = $derived(!!foundText(handover.ledgers))
  const hasOnlyDocuments = $derived(hasFound && handover.ledgers.flatMap((l) => Object.keys(l.counts)).every((noun) => noun === 'document'))
  const assumed = $derived(handover.ledgers.flatMap((l) => l.files).filter(hasAssumption))
  const testid = $derived(isOver ? (handover.ledgers.length ? 'ledger' : 'uploads') : handover.phase === 'sending' ? 'uploads' : 'progress')
</script>

<section class="card" aria-label={told.about} data-testid={testid} data-status={isOver ? handover.ledgers[0]?.status : undefined}>
  <header>
    <p class="note {told.sign}">
      {#if told.sign === 'ok'}<Check size={20} strokeWidth={1.75} aria-hidden="true" />{:else if told.sign === 'bad'}<TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" />{/if}
      <b>{told.about}</b>
    </p>
    {#if !isOver && handover.phase !== 'days'}
      <span>
        {#if handover.phase === 'reading'}<button class="button plain" onclick={() => handover.pause(true)} disabled={handover.changing} data-testid="pause">{w.add.pause}</button>{/if}
        <button class="button plain" onclick={() => handover.stop()} disabled={handover.changing}>{w.add.stop}</button>
      </span>
    {/if}
  </header>
  <h2 aria-live="polite">{told.title}</h2>
  {#if !isOver && handover.phase !== 'paused'}
    {const percent = $derived(Math.floor(handover.share * 100))}
    <div class="progress" role="progressbar" aria-label={w.add.progress} aria-valuemin={0} aria-valuemax={100} aria-valuenow={percent}><i style:width="{handover.share * 100}%"></i></div>
  {/if}
  {#if isOver}{#each handover.ledgers as ledger (ledger.id)}<ImportFindings {ledger} />{/each}{/if}
  {#if told.text}<p class="dim">{told.text}</p>{/if}
  {#if isOver}{#each archivesOf(handover.ledgers, imports.archives) as a (a.name)}<p class={['parts', { dim: !a.missing.length }]} data-testid="parts">{partsText(a)}</p>{/each}{/if}
  {#if handover.missingRoom !== undefined}
    <h3>{w.add.room}</h3>
    <p>{w.add.roomText}</p>
  {/if}
  {#if period && handover.phase !== 'waiting' && (!isOver || hasFound)}<div class="years"><FoundYears {days} {period} /></div>{/if}
  {#if isOver}
    <FileList onlyBad />
    {#if assumed.length && !open}
      <p class="assumed dim" data-testid="assumed">
        {#if assumed.length === 1}<span lang={noteLanguage(assumed[0]?.message ?? '')}>{noteText(assumed[0]?.message ?? '')}</span>{:else}{w.add.options.assumed(assumed.length)}{/if}
        <button class="link" onclick={() => (open = true)}>{w.add.options.review}</button>
      </p>
    {/if}
    <p class="actions">
      {#if hasOnlyDocuments}<a class="button primary" href="#/documents">{w.documents.see}</a>
      {:else if hasFound}<a class="button primary" href="#/life">{w.add.seeLife}</a>{/if}
      {#if handover.ledgers.length}
        <button class="button plain" aria-expanded={open} onclick={() => (open = !open)}>{w.add.details}<ChevronDown size={18} aria-hidden="true" /></button>
      {/if}
      <span><FilePicker label={w.add.more} look="button plain" /></span>
    </p>
    {#if open}{#each handover.ledgers as ledger (ledger.id)}<Account {ledger} isNamed={handover.ledgers.length > 1} />{/each}{/if}
  {:else if handover.phase === 'paused'}
    <p class="actions">
      <button class="button primary" onclick={() => handover.pause(false)} disabled={handover.changing} data-testid="resume">{w.add.resume}</button>
      <span><FilePicker label={w.add.more} look="button plain" /></span>
    </p>
  {:else if handover.phase !== 'waiting' && (handover.files.length > 1 || handover.files.some((f) => f.state === 'bad') || uploads.list.some((u) => u.problem))}
    <FileList />
  {/if}
</section>

<style>
  section {
    padding: var(--s16) var(--s24) var(--s24);
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--control);
  }

  header .note {
    gap: var(--s8);
  }

  header span {
    flex: none;
    margin-inline-end: calc(-1 * var(--s12));
  }

  h2 {
    margin-bottom: var(--s16);
    font: 640 var(--t32);
    letter-spacing: -0.028em;
    text-wrap: balance;
    font-variant-numeric: tabular-nums;
  }

  .progress {
    margin-bottom: var(--s12);
  }

  h3 {
    margin: var(--s24) 0 var(--s4);
    color: var(--text);
    font: 620 var(--t16);
  }

  .assumed,
  .years {
    margin-top: var(--s16);
  }

  [aria-expanded='true'] :global(svg) {
    transform: rotate(180deg);
  }

  .actions span {
    margin-inline-start: auto;
  }

  @media (max-width: 700px) {
    .actions span {
      margin: 0;
    }

    section {
      padding: var(--s12) var(--s16) var(--s16);
    }
  }
</style>
