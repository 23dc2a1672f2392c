<script lang="ts">
  import { tick } from 'svelte'
  import { type LinkedPayment, readPaymentLinks } from '../api/spending'
  import { formatSum, type LinkChoice, listPlaceChoices, listReceiptChoices, listRoleChoices, namePayment, namePlace, nameReceipt } from '../logic/spending'
  import { formatRoute } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import { correct } from '../state/corrections.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  /** What a booked payment counts as, with its place and receipt, and a form that corrects them. */
  let { id, isCredit, zone }: { id: string; isCredit: boolean; zone: string } = $props()

  const s = w.payments.links
  const loaded = new Loaded({ key: () => id, load: (signal) => readPaymentLinks(id, zone, signal), isPending: ({ indexing }) => !!indexing })
  const links = $derived(loaded.value)
  /** The lists of the open form. They stay as they are while the lake changes. */
  let fields = $state<{ name: string; choices: LinkChoice[]; chosen: number }[] | undefined>()
  let isSaving = $state(false)
  let opener: HTMLElement | undefined = $state()

  const linkToRecord = (record: string) => formatRoute({ page: 'payments', options: { record } })

  function edit() {
    if (!links) return
    const lists: [string, LinkChoice[]][] = [[s.role, listRoleChoices(id, links, isCredit)], [s.place, listPlaceChoices(id, links)], [s.receipt, listReceiptChoices(id, links)]]
    fields = lists.filter(([, choices]) => choices.length > 1).map(([name, choices]) => ({ name, choices, chosen: 0 }))
  }

  async function close() {
    fields = undefined
    await tick()
    opener?.focus()
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    if (isSaving) return
    const corrections = fields?.flatMap(({ choices, chosen }) => choices[chosen]?.corrections ?? []) ?? []
    isSaving = true
    if (!corrections.length || (await correct(corrections, s.saved))) await close()
    isSaving = false
  }
</script>

{#snippet payment(name: string, other: LinkedPayment)}
  <tr><th>{name}</th><td><a class="link" href={linkToRecord(other.id)}><bdi>{namePayment(other)}</bdi></a></td></tr>
{/snippet}

<div data-testid="payment-links">
  <LoadState of={loaded} />
  {#if fields}
    <form onsubmit={save}>
      {#each fields as field, index (field.name)}
        <label>
          {field.name}
          <select class="input" bind:value={field.chosen} {@attach (element) => void (index || element.focus())}>
            {#each field.choices as { label }, value (value)}<option {value}>{label}</option>{/each}
          </select>
        </label>
      {/each}
      <div class="actions"><button class="button primary" aria-busy={isSaving}>{w.save}</button><button type="button" class="button plain" onclick={close}>{w.cancel}</button></div>
    </form>
  {:else if links}
    <table class="facts"><tbody>
      <tr><th>{s.role}</th><td>{s.roles[links.role]}</td></tr>
      {#if links.other}{@render payment(links.role === 'refund' ? s.refunded : s.otherHalf, links.other)}{/if}
      {#each links.refunds as refund (refund.id)}{@render payment(s.roles.refund, refund)}{/each}
      {#if links.net && links.refunds.length}<tr><th>{s.net}</th><td>{formatSum(links.net)}</td></tr>{/if}
      {#if links.place}
        <tr><th>{s.place}</th><td>{#if links.place.id}<a class="link" href={href('place', links.place.id)}><bdi>{namePlace(links.place)}</bdi></a>{:else}{namePlace(links.place)}{/if}</td></tr>
      {/if}
      {#if links.receipt}
        <tr><th>{s.receipt}</th><td><a class="link" href={links.receipt.kind === 'message' ? href('mail', links.receipt.id) : linkToRecord(links.receipt.id)}><bdi>{nameReceipt(links.receipt)}</bdi></a></td></tr>
      {/if}
    </tbody></table>
    {#if links.indexing}<p class="dim small" role="status">{s.indexing}</p>{/if}
    <p><button class="link" bind:this={opener} onclick={edit}>{s.correct}</button> {#if links.corrected.length}<span class="dim small">{s.corrected}</span>{/if}</p>
  {/if}
</div>

<style>
  table,
  form {
    border-top: 1px solid var(--line);
  }

  th {
    padding-inline-end: var(--s12);
    white-space: nowrap;
  }

  td {
    overflow-wrap: anywhere;
  }

  label {
    display: grid;
    gap: var(--s4);
    margin-top: var(--s8);
  }

  select {
    width: 100%;
    min-width: 0;
  }
</style>
