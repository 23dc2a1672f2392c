<script lang="ts">
  import { tick } from 'svelte'
  import { corrections } from '../api/settings'
  import { type LinkedPayment, readPaymentLinks } from '../api/spending'
  import { formatSum, namePayment, namePlace, nameReceipt } from '../logic/spending'
  import { formatRoute } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import PaymentLinkForm from './PaymentLinkForm.svelte'

  /** What a booked payment counts as, with its place and receipt, and a form that corrects them. */
  let { id, isCredit, zone }: { id: string; isCredit: boolean; zone: string } = $props()

  const s = w.payments.links
  const loaded = new Loaded({ key: () => id, load, isPending: ({ links }) => !!links.indexing })
  const links = $derived(loaded.value?.links)
  let isEditing = $state(false)
  let opener: HTMLElement | undefined = $state()

  const linkToRecord = (record: string) => formatRoute({ page: 'payments', options: { record } })

  async function load(signal: AbortSignal) {
    const links = await readPaymentLinks(id, zone, signal)
    const made = links.corrected.length ? await corrections() : []
    return { links, edits: made.map(({ correction }) => correction).filter((edit) => edit['payment'] === id) }
  }

  async function close() {
    isEditing = false
    await tick()
    opener?.focus()
  }
</script>

{#snippet payment(name: string, other: LinkedPayment)}
  <tr><th>{name}</th><td><a class="link" href={linkToRecord(other.id)}><bdi>{namePayment(other)}</bdi></a></td></tr>
{/snippet}

<div data-testid="payment-links">
  <LoadState of={loaded} />
  {#if isEditing && loaded.value}
    <PaymentLinkForm {id} {isCredit} {...loaded.value} onclose={close} />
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
    <p><button class="link" bind:this={opener} onclick={() => (isEditing = true)}>{s.correct}</button> {#if links.corrected.length}<span class="dim small">{s.corrected}</span>{/if}</p>
  {/if}
</div>

<style>
  table {
    border-top: 1px solid var(--line);
  }

  th {
    padding-inline-end: var(--s12);
    white-space: nowrap;
  }

  td {
    overflow-wrap: anywhere;
  }
</style>
