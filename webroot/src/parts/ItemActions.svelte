<script lang="ts">
  import EyeOff from '@lucide/svelte/icons/eye-off'
  import Trash from '@lucide/svelte/icons/trash-2'
  import { hide } from '../state/removal'
  import { w } from '../words'
  import DeleteItemDialog from './DeleteItemDialog.svelte'

  interface Props {
    ids: string[]
    title: string
    /** Called when the item is gone, before the page reloads its data. */
    ondone?: () => void
    iconsOnly?: boolean
    /** Whether the IDs are separate items that the user has selected. */
    isSelection?: boolean
    isConversation?: boolean
    /** What it consists of, such as "12 messages". */
    contents?: string
    /** Offers to select everything about the person whose card it is. */
    onselectall?: (() => void) | undefined
  }
  /** The buttons that hide or delete an item. */
  let { ids, title, ondone, iconsOnly = false, isSelection = false, isConversation = false, contents = '', onselectall }: Props = $props()

  /** The item that the dialog is open for, even if the page moves on to another. */
  let deleting = $state.raw<{ ids: string[]; title: string } | undefined>()
  let busy = $state(false)

  const names = $derived(isConversation ? w.items.conversation : w.items)
  const subject = $derived(isConversation ? 'conversation' : 'item')

  async function onhide() {
    busy = true
    await hide(ids, ondone)
    busy = false
  }
</script>

<button type="button" class={['button plain', { icon: iconsOnly, tool: iconsOnly }]} disabled={busy} aria-label={names.hide} title={names.hideHint} onclick={onhide} data-testid="hide-{subject}">
  <EyeOff size={iconsOnly ? 20 : 18} strokeWidth={1.75} aria-hidden="true" />{#if !iconsOnly}{w.items.hide}{/if}
</button>
<button type="button" class={['button plain', { icon: iconsOnly, tool: iconsOnly }]} disabled={busy} aria-label={names.delete} title={isConversation ? names.delete : w.items.confirm} onclick={() => (deleting = { ids, title })} data-testid="open-delete-{subject}">
  <Trash size={iconsOnly ? 20 : 18} strokeWidth={1.75} aria-hidden="true" />{#if !iconsOnly}{w.items.delete}{/if}
</button>
{#if deleting}<DeleteItemDialog {...deleting} {isSelection} {isConversation} {contents} {ondone} {onselectall} onclose={() => (deleting = undefined)} />{/if}
