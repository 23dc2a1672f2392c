<script lang="ts">
  import Check from '@lucide/svelte/icons/check'
  import Clock from '@lucide/svelte/icons/clock'
  import Pause from '@lucide/svelte/icons/pause'
  import Play from '@lucide/svelte/icons/play'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import X from '@lucide/svelte/icons/x'
  import { bytes, fileName } from '../words/format'
  import { shownPath } from '../logic/ledger'
  import type { FileState } from '../logic/handover'
  import FilePicker from '../parts/FilePicker.svelte'
  import { handover } from '../upload/handover.svelte'
  import { uploads } from '../upload/uploads.svelte'
  import { w } from '../words'

  /** The files that are handed over and read, each with its state or its way out. `onlyBad`: only those that need the person. */
  let { onlyBad = false }: { onlyBad?: boolean } = $props()

  const ROWS = 12
  const ICONS = { waits: Clock, sending: Play, arrived: Clock, reading: Play, in: Check, bad: TriangleAlert }
  const URGENCY: FileState['state'][] = ['bad', 'reading', 'sending', 'in', 'arrived', 'waits']

  const all = $derived(handover.rows.filter((r) => !onlyBad || r.file.state === 'bad'))
  /** Of many files, those that somebody waits for. */
  const shown = $derived(all.length <= ROWS ? all : all.toSorted((a, b) => URGENCY.indexOf(a.file.state) - URGENCY.indexOf(b.file.state)).slice(0, ROWS))
</script>

{#if shown.length || uploads.interrupted.length}
  <ul class="rows">
    {#each shown as { file, upload } (upload ?? file.name)}
      {const Icon = $derived(ICONS[file.state])}
      <li class="note {file.state}" data-testid="upload">
        <Icon size={20} strokeWidth={1.75} aria-hidden="true" />
        <span class="name"><b>{fileName(shownPath(file.name))}</b> <span class="size dim">{bytes(file.bytes)}</span></span>
        {#if file.state !== 'bad'}
          <span class="dim num">{file.state === 'reading' || file.state === 'sending' ? w.add.percent(file.share) : file.text}</span>
        {:else if upload}
          <button class="link" onclick={() => uploads.retry(upload)}>{w.tryAgain}</button>
        {:else if !file.isIntact}
          <FilePicker label={w.add.chooseAgain} look="link" />
        {/if}
        {#if upload}<button class="button plain icon tool" aria-label={w.add.leaveOut(file.name)} onclick={() => uploads.remove(upload)}><X size={18} /></button>{/if}
        {#if file.state === 'bad'}<p role="alert">{file.text}</p>{:else if upload?.problem}<p role="status">{upload.problem}</p>{/if}
      </li>
    {/each}
    {#each uploads.interrupted as b (b.id)}
      <li class="note">
        <Pause size={20} strokeWidth={1.75} aria-hidden="true" />
        <span class="name"><b>{fileName(b.name)}</b> <span class="size dim">{w.add.bytesOf(b.done, b.size)}</span></span>
        <FilePicker label={w.add.chooseAgain} look="link" />
        <button class="button plain icon tool" aria-label={w.add.leaveOut(b.name)} onclick={() => uploads.drop(b.id)}><X size={18} /></button>
        <p>{w.add.partHere}</p>
      </li>
    {/each}
  </ul>
  {#if shown.length < all.length}<p class="more dim">{w.add.moreFiles(all.length - shown.length)}</p>{/if}
{/if}

<style>
  ul {
    margin-top: var(--s16);
  }

  li {
    flex-wrap: wrap;
    row-gap: 0;
    padding: var(--s8) 0;
  }

  p {
    flex-basis: 100%;
    padding-inline-start: 32px;
    overflow-wrap: anywhere;
  }

  .in > :global(svg) {
    color: var(--ok);
  }

  .bad > :global(svg) {
    color: var(--bad);
  }

  .name {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .more {
    padding: 0;
  }

  .size {
    white-space: nowrap;
  }

  .icon {
    width: 24px;
    height: 24px;
    margin-inline-end: -4px;
  }

  @media (max-width: 700px) {
    .in .size,
    .waits .size {
      display: none;
    }

    .icon {
      width: 44px;
      height: 44px;
      margin: -10px;
    }
  }
</style>
