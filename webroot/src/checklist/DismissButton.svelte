<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { w } from '../words'
  import { checklist } from './steps.svelte'

  /** The button disappears with the checklist, so the focus moves to the page. */
  function dismiss() {
    document.querySelector<HTMLElement>('main')?.focus()
    void checklist.dismiss()
  }
</script>

<button class="button plain icon tool" aria-label={w.settings.checklist.dismiss} title={w.settings.checklist.dismiss} onclick={dismiss}><X size={20} strokeWidth={1.75} aria-hidden="true" /></button>
