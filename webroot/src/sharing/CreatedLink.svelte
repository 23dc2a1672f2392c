<script lang="ts">
  import Check from '@lucide/svelte/icons/check'
  import Copy from '@lucide/svelte/icons/copy'
  import type { CreatedShare } from '../api/shares'
  import { copyText } from '../logic/clipboard'
  import { dateTime } from '../words/format'
  import QrCode from '../parts/QrCode.svelte'
  import { w } from '../words'
  import ReachWarning from './ReachWarning.svelte'

  /** The URL of a new link, and the ways to pass it on. */
  let { share, ondone }: { share: CreatedShare; ondone: () => void } = $props()
  const s = w.sharing.created
  /** Undefined until it has been tried. */
  let isCopied = $state<boolean | undefined>()
  let url: HTMLElement

  const Icon = $derived(isCopied ? Check : Copy)
  /** Closing the system's share sheet is reported as a failure, and the link can still be copied. */
  const send = () => navigator.share({ url: share.url, ...(share.title && { title: share.title }) }).catch(() => {})
</script>

<div class="created">
  <p>{s.once} {share.password ? s.password : ''}</p>
  <code bind:this={url} data-testid="share-url">{share.url}</code>
  <div class="ways">
    <button class="button primary" onclick={async () => (isCopied = await copyText(share.url, url))} {@attach (button) => button.focus()}><Icon size={18} strokeWidth={1.75} aria-hidden="true" />{s.copy}</button>
    {#if 'share' in navigator}<button class="button" onclick={send}>{s.send}</button>{/if}
    <span class={isCopied ? 'dim' : 'small'} role="status">{isCopied === undefined ? '' : isCopied ? w.live.connect.copied : s.notCopied}</span>
  </div>
  <ReachWarning reach={share.reach} />
  {#if share.qr && share.reach !== 'machine'}<QrCode rows={share.qr} label={s.qr} widest={220} />{/if}
  <p class="small dim">{w.shared.expires(dateTime(share.expires))}</p>
  <div class="ways foot"><a class="link" href="#/sharing" onclick={ondone}>{s.manage}</a><button class="button" onclick={ondone}>{s.done}</button></div>
</div>

<style>
  .created {
    display: grid;
    gap: var(--s12);
  }

  code {
    padding: var(--s12);
    border-radius: var(--r);
    background: var(--ground);
    font-size: 0.8125rem;
    overflow-wrap: anywhere;
    user-select: all;
  }

  .ways {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8);
  }

  .foot {
    justify-content: space-between;
  }
</style>
