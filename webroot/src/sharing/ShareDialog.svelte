<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { onMount, untrack } from 'svelte'
  import type { CreatedShare } from '../api/shares'
  import { w } from '../words'
  import CreatedLink from './CreatedLink.svelte'
  import { shareDialog, type ShareSubject } from './dialog.svelte'
  import { LinkDraft } from './link-draft.svelte'
  import ShareForm from './ShareForm.svelte'

  /** Asks for the fields of a link, and then shows its URL. */
  let { subject }: { subject: ShareSubject } = $props()
  const s = w.sharing
  const id = $props.id()
  const draft = untrack(() => new LinkDraft(subject))
  let created = $state.raw<CreatedShare | undefined>()
  let dialog: HTMLDialogElement

  const close = () => dialog.close()
  const forget = () => void (shareDialog.subject = undefined)

  onMount(() => {
    dialog.showModal()
    return forget
  })
</script>

<svelte:window onhashchange={close} />

<dialog bind:this={dialog} onclose={forget} aria-labelledby={id} data-testid="share-dialog">
  <div class="title">
    <h2 {id}>{created ? s.created.title : draft.isLive ? s.share.live : draft.album ? s.share.album : draft.from === draft.to ? s.share.day : s.share.trip}</h2>
    <button class="button plain icon tool" aria-label={w.close} onclick={close}><X size={20} strokeWidth={1.75} /></button>
  </div>
  {#if created}<CreatedLink share={created} ondone={close} />{:else}<ShareForm {draft} oncreated={(share) => (created = share)} />{/if}
</dialog>

<style>
  dialog {
    width: min(540px, calc(100vw - 24px));
    max-width: none;
    padding: var(--s16) min(var(--s24), 4vw);
  }

  .title {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-inline-end: -10px;
  }
</style>
