<script lang="ts">
  import { tick } from 'svelte'
  import { type BackupStatus, confirmKey, showKey } from '../api/backups'
  import { copyText } from '../logic/clipboard'
  import { saveAs } from '../settings/saveFile'
  import Section from '../settings/Section.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { Attempt } from './attempt.svelte'
  import Failure from './Failure.svelte'
  import type { Guard } from './IdentityDialog.svelte'

  /** Shows the recovery key, and then hides it while the user types it back from their own copy. */
  let { status, guard, onchange }: { status: BackupStatus; guard: Guard; onchange: (status: BackupStatus) => void } = $props()
  const s = w.settings.backup.key
  const attempt = new Attempt()
  let key = $state('')
  let isTyping = $state(false)
  let typed = $state('')
  let code = $state<HTMLElement>()
  let showButton = $state<HTMLElement>()

  const show = () =>
    attempt.run(async () => {
      key = await guard(showKey)
      isTyping = false
    })

  async function close() {
    ;[key, typed, isTyping] = ['', '', false]
    await tick()
    showButton?.focus()
  }

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    void attempt.run(async () => {
      onchange(await confirmKey(typed))
      toasts.info(s.thanks)
      await close()
    })
  }

  async function copy() {
    if (code && (await copyText(key, code))) toasts.info(w.live.connect.copied)
  }

  const download = () => saveAs('datapunk-lake-recovery-key.txt', new Blob([`${s.sheet}\n\n${key}\n\n${s.sheetText}\n`], { type: 'text/plain' }))

  /** As a child of the body, the sheet can be printed without the rest of the page. */
  function moveToBody(sheet: HTMLElement) {
    document.body.append(sheet)
    return () => sheet.remove()
  }
</script>

<Section title={s.title}>
  {#if isTyping}
    <form class="inset step" {onsubmit}>
      <label>{s.type}<input class="input" bind:value={typed} required autocomplete="off" autocapitalize="characters" spellcheck="false" data-testid="backup-key-typed" {@attach (input) => input.focus()} /></label>
      <Failure {attempt} />
      <p class="buttons">
        <button class="button primary">{s.confirm}</button>
        <button type="button" class="button" onclick={show}>{s.showAgain}</button>
      </p>
    </form>
  {:else if key}
    <div class="inset step">
      <p tabindex="-1" {@attach (intro) => intro.focus()}><b>{s.keep}</b> {s.keepText}</p>
      <code class="card" bind:this={code} data-testid="backup-key">{key}</code>
      <p class="buttons">
        <button class="button" onclick={copy}>{s.copy}</button>
        <button class="button" onclick={() => window.print()}>{s.print}</button>
        <button class="button" onclick={download}>{s.download}</button>
        <button class="button primary" onclick={() => (status.keyConfirmed ? close() : (isTyping = true))}>{status.keyConfirmed ? s.hide : s.saved}</button>
      </p>
      <div class="key-sheet" {@attach moveToBody}><h1>{s.sheet}</h1><code>{key}</code><p>{s.sheetText}</p></div>
    </div>
  {:else}
    <div class="line" data-testid="backup-key-state">
      <span>{status.keyConfirmed ? s.confirmed : s.unconfirmed} <span class="dim">{s.about}</span></span>
      <button class={['button', { primary: !status.keyConfirmed && !!status.place }]} bind:this={showButton} onclick={show}>{s.show}</button>
    </div>
    <div class="inset"><Failure {attempt} /></div>
  {/if}
</Section>

<style>
  .step,
  label {
    display: grid;
    gap: var(--s8);
  }

  .step {
    max-width: 560px;
    padding-block: var(--s12);
  }

  p {
    outline: 0;
  }

  code {
    padding: var(--s12);
    font-size: 1.125rem;
    overflow-wrap: normal;
    user-select: all;
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
  }

  .key-sheet {
    display: none;
  }

  @media print {
    :global(body:has(> .key-sheet) > :not(.key-sheet)) {
      display: none;
    }

    .key-sheet {
      display: grid;
      gap: var(--s24);
      color: black;
    }
  }
</style>
