<script lang="ts">
  import WandSparkles from '@lucide/svelte/icons/wand-sparkles'
  import { accountStorage } from '../api/http'
  import * as api from '../api/lake'
  import type { Rereadable } from '../api/types'
  import { summariseRereads } from '../logic/rereads'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  /** Shows how far the lake is with updating earlier imports, and what it needs the user for. */
  const s = w.rereads
  const NAMES = 5
  const POLL_MILLIS = 2000
  const DISMISSED_KEY = 'lake-rereads-dismissed'

  let found = $state.raw<Rereadable | undefined>()
  let polls = $state(0)
  let isChanging = $state(false)
  let dismissed = $state(accountStorage.getItem(DISMISSED_KEY))

  const current = $derived(imports.automatic)
  const summary = $derived(found && summariseRereads(found, current?.progress, imports.running.map(({ ledger }) => ledger?.replaces)))
  const isPaused = $derived((current?.progress?.status ?? current?.ledger?.status) === 'paused')
  const showsNotices = $derived(!!summary?.noticeKey && dismissed !== summary.noticeKey)

  $effect(() => {
    void [imports.endings, polls]
    let isCurrent = true
    let timer: ReturnType<typeof setTimeout> | undefined
    api.rereadable().then(
      (response) => {
        if (!isCurrent) return
        found = response
        if (response.keysWait) timer = setTimeout(() => polls++, POLL_MILLIS)
      },
      (e: unknown) => lake.report(e),
    )
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  })

  const abridge = (names: string[]): string => names.slice(0, NAMES).join(', ') + (names.length > NAMES ? s.andMore(names.length - NAMES) : '')

  async function change(work: () => Promise<void>) {
    isChanging = true
    try {
      await work()
    } catch (e) {
      lake.report(e, () => void change(work))
    } finally {
      isChanging = false
    }
  }

  async function rereadOffered() {
    for (const { id } of summary?.offered ?? []) await imports.readAgain(id)
  }

  function dismiss() {
    dismissed = summary?.noticeKey ?? ''
    accountStorage.setItem(DISMISSED_KEY, dismissed)
  }
</script>

{#if found && summary && (summary.isBusy || showsNotices)}
  <section class="card" data-testid="rereads">
    <WandSparkles size={20} strokeWidth={1.75} aria-hidden="true" />
    <div class="text">
      {#if summary.isBusy}
        <b>{isPaused ? s.paused : s.title}</b>
        <div class="progress" role="progressbar" aria-label={s.title} aria-valuemin={0} aria-valuemax={100} aria-valuenow={summary.percent}><i style:width="{summary.percent}%"></i></div>
        <p class="dim">{found.keysWait ? s.repairing : s.progress(found.finished, summary.total)}</p>
        {#if current}<button class="link" disabled={isChanging} onclick={() => change(() => imports.pause(!isPaused, [current]))}>{isPaused ? w.add.resume : w.add.pause}</button>{/if}
      {:else}
        <b>{s.needsYou}</b>
      {/if}
      {#if showsNotices}
        {#if summary.awaited.length}<p class="dim">{s.awaited(abridge(summary.awaited))}</p>{/if}
        {#if summary.gone.length}<p class="dim">{s.gone(abridge(summary.gone))}</p>{/if}
        {#if found.unconfirmed[0]}<p class="dim">{s.unconfirmed(found.unconfirmed.length)} <a class="link" href={href('add', found.unconfirmed[0])}>{s.review}</a></p>{/if}
        {#if summary.offered.length}
          <p class="dim">{s.offered(summary.offered.length)} <button class="link" disabled={isChanging} onclick={() => change(rereadOffered)}>{w.add.readAgain}</button></p>
        {/if}
        <button class="link" onclick={dismiss}>{s.dismiss}</button>
      {/if}
    </div>
  </section>
{/if}

<style>
  section {
    display: flex;
    gap: var(--s16);
    margin: var(--s16) 0;
    padding: var(--s16);
    overflow-wrap: anywhere;
  }

  section > :global(svg) {
    flex: none;
  }

  .text {
    display: grid;
    flex: 1;
    gap: var(--s8);
    justify-items: start;
  }

  .progress {
    width: 100%;
  }
</style>
