<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { errorText } from '../api/http'
  import { type MovePlan, type QueuedMoves, readPlan, rebalance } from '../api/moves'
  import { bytes, count } from '../words/format'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { w } from '../words'

  /** The moves that the strategy calls for. Measuring them can take a minute, so the plan is read only on request. */
  let { onqueued }: { onqueued: () => unknown } = $props()
  const s = w.shards.plan
  let plan = $state.raw<MovePlan | undefined>()
  let queued = $state.raw<QueuedMoves | undefined>()
  let error = $state('')
  let isBusy = $state(false)
  let isConfirming = $state(false)
  let planButton = $state<HTMLButtonElement>()

  const ready = $derived(plan?.moves.filter(({ blockers }) => !blockers.length) ?? [])
  const size = $derived(bytes(ready.reduce((sum, move) => sum + (move.bytes ?? 0), 0)))
  const obstacles = $derived([
    ...(plan?.moves ?? queued?.skipped ?? []).flatMap(({ name, blockers }) => blockers.map(({ detail }) => ({ title: s.blocked(name), detail }))),
    ...((plan ?? queued)?.unplaced ?? []).map(({ name, shard, reason }) => ({ title: s.stays(name, shard), detail: reason })),
  ])

  async function run(request: () => Promise<unknown>) {
    if (isBusy) return
    isBusy = true
    error = ''
    plan = queued = undefined
    await request().catch((e: unknown) => (error = errorText(e)))
    isBusy = false
  }

  const start = () => run(async () => {
    queued = await rebalance()
    planButton?.focus({ preventScroll: true })
    onqueued()
  })
</script>

<div data-testid="plan">
  <p role="status" class={{ dim: !plan && !queued }}>
    {#if isBusy}{s.measuring}
    {:else if queued}{s.queued(queued.moves.length)}
    {:else if !plan}{s.lead}
    {:else if !plan.moves.length}{s.balanced}
    {:else if !ready.length}{s.allBlocked}
    {:else}{s.summary(ready.length, size)}{/if}
  </p>
  {#if error}<p class="wrong" role="alert">{error}</p>{/if}
  {#if plan?.moves.length}
    <table class="facts stacking">
      <thead class="small dim">
        <tr>{#each Object.values(s.columns) as title (title)}<th scope="col">{title}</th>{/each}</tr>
      </thead>
      <tbody>
        {#each plan.moves as move (move.account)}
          <tr>
            <th scope="row"><b><bdi>{move.name}</bdi></b></th>
            <td data-label={s.columns.from}>{move.from}</td>
            <td data-label={s.columns.to}>{move.to}</td>
            <td data-label={s.columns.size} class={['num', { unset: move.bytes === null }]}>{move.bytes === null ? '–' : bytes(move.bytes)}</td>
            <td data-label={s.columns.mqtt} class={['num', { unset: !move.mqttDevices }]}>{move.mqttDevices === null ? '–' : count(move.mqttDevices)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#each obstacles as { title, detail }, i (i)}
    <p class="note bad"><TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" /><span><b>{title}</b> <span lang="en">{detail}</span></span></p>
  {/each}
  {#if ready.length}<p class="dim">{s.afterwards}</p>{/if}
  <div class="actions">
    <button class="button" bind:this={planButton} aria-disabled={isBusy} onclick={() => run(async () => (plan = await readPlan()))}>{plan ? s.refresh : s.show}</button>
    {#if ready.length}<button class="button primary" onclick={() => (isConfirming = true)}>{s.rebalance}</button>{/if}
  </div>
</div>
<ConfirmDialog bind:open={isConfirming} title={s.confirmTitle(ready.length)} confirm={s.rebalance} onconfirm={start}>{s.confirmText}</ConfirmDialog>

<style>
  p {
    padding: var(--s12) 0;
    overflow-wrap: anywhere;
  }

  .actions {
    margin: 0 0 var(--s12);
  }
</style>
