<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import * as api from '../api/devices'
  import BalanceBar from '../imports/BalanceBar.svelte'
  import { clock, dayOf, fullDay } from '../words/format'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import Rejects from './Rejects.svelte'

  /** What a device sent, day by day, and what became of it. */
  let { device }: { device: api.LiveDevice } = $props()
  const s = w.live.journals
  const [FIRST, MORE] = [7, 60]
  let found = $state.raw<{ journals: api.Journal[]; more: boolean } | undefined>()
  let pages = $state(0)
  let open = $state('')
  let forgetting = $state(false)
  let busy = $state(false)
  let changes = $state(0)

  const id = $derived(device.id)
  const balance = $derived(Object.values(device.counts).join())
  $effect(() => {
    void [balance, changes]
    let isLatest = true
    load(id, pages).then((all) => isLatest && (found = all), (e: unknown) => isLatest && lake.report(e))
    return () => (isLatest = false)
  })

  async function load(of: string, further: number) {
    let all = await api.journals(of, FIRST)
    for (let page = 0; page < further && all.more; page++) {
      const next = await api.journals(of, MORE, all.journals.at(-1)?.day)
      all = { ...next, journals: [...all.journals, ...next.journals] }
    }
    return all
  }

  async function tell(outcome: Promise<string>) {
    busy = true
    await outcome.then((text) => (toasts.info(text), devices.load())).catch((e: unknown) => lake.report(e))
    changes++
    busy = false
  }
</script>

{#each found?.journals ?? [] as j (j.day)}
  {const Chevron = $derived(open === j.day ? ChevronDown : ChevronRight)}
  <button class="line day" aria-expanded={open === j.day} onclick={() => (open = open === j.day ? '' : j.day)} data-testid="journal">
    <span>{fullDay(dayOf(j.day))} <span class="dim num">{s.messages(j.messages)}{#if j.counts.rejected}, <span class="bad">{w.live.leftOut(j.counts.rejected)}</span>{/if}</span></span>
    <Chevron size={18} strokeWidth={1.75} aria-hidden="true" />
  </button>
  {#if open === j.day}
    <div class="inside">
      <BalanceBar balance={j.counts} what={s.between(clock(j.first), clock(j.last))} meanings={s.meanings} />
      <p class="small dim">{s.entries}</p>
      {#if j.counts.rejected}{#key changes}<Rejects {id} journal={j} />{/key}{/if}
      <p class="actions">
        {#if j.counts.rejected}<button class="button" disabled={busy} onclick={() => tell(api.reread(id).then((r) => s.recovered(r.recovered)))}>{w.add.readAgain}</button>{/if}
        {#if device.own}<a class="button" href={href('day', j.day)}>{s.see}</a>{/if}
        <button class="button bad" disabled={busy} onclick={() => (forgetting = true)}>{s.forget}</button>
      </p>
    </div>
  {/if}
{:else}
  <p class="line dim">{found ? s.none : ''}</p>
{/each}
{#if found?.more}<p class="line"><button class="link" onclick={() => pages++}>{s.earlier}</button></p>{/if}
{#if open}
  <ConfirmDialog bind:open={forgetting} title={s.forgetTitle(device.name, fullDay(dayOf(open)))} confirm={s.forget} onconfirm={() => tell(api.forgetDay(id, open).then((r) => w.live.forgotten(r.removed)))}>
    {s.forgetText} {w.live.final}
  </ConfirmDialog>
{/if}

<style>
  .day {
    width: 100%;
    border: 0;
    border-radius: var(--r);
    background: none;
    text-align: start;
    cursor: pointer;
  }

  .day:hover {
    background: var(--press);
  }

  .bad {
    color: var(--bad);
  }

  .inside {
    padding: var(--s8) var(--s12) var(--s16);
  }

  @media (max-width: 700px) {
    .inside {
      padding-inline: 0;
    }
  }
</style>
