<script lang="ts">
  import Copy from '@lucide/svelte/icons/copy'
  import { copyText } from '../logic/clipboard'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** A term of a description list whose value can be copied. `shown` replaces the value on screen. */
  let { label, value, shown = value }: { label: string; value: string; shown?: string } = $props()
  const s = w.live.connect
  let code: HTMLElement

  async function copy() {
    if (await copyText(value, code)) toasts.info(s.copied)
  }
</script>

<dt class="small dim">{label}</dt>
<dd><code bind:this={code}>{shown}</code><button class="button plain icon" aria-label={s.copy(label)} title={s.copy(label)} onclick={copy}><Copy size={18} strokeWidth={1.75} /></button></dd>

<style>
  dd {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-bottom: var(--s4);
    border-radius: var(--r);
    background: var(--ground);
  }

  code {
    padding: var(--s8) 0 var(--s8) var(--s12);
    font-size: 0.8125rem;
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>
