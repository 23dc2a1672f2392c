<script lang="ts">
  import Share2 from '@lucide/svelte/icons/share-2'
  import { shareDialog, type ShareSubject } from './dialog.svelte'

  interface Props {
    subject: ShareSubject
    label: string
    /** `icon` floats beside the heading that follows it. */
    look?: 'button' | 'icon'
  }
  /** Opens the share dialog. */
  let { subject, label, look = 'button' }: Props = $props()
  const isIcon = $derived(look === 'icon')
</script>

<button class={isIcon ? 'button plain icon' : 'button'} aria-label={isIcon ? label : undefined} title={isIcon ? label : undefined} aria-haspopup="dialog" onclick={() => (shareDialog.subject = subject)} data-testid="share">
  <Share2 size={isIcon ? 20 : 18} strokeWidth={1.75} aria-hidden="true" />{isIcon ? '' : label}
</button>

<style>
  .icon {
    float: inline-end;
    margin-block-end: calc(-1 * var(--s12));
    margin-inline-end: -10px;
  }
</style>
