<script lang="ts">
  import { copyText } from '../logic/clipboard'
  import { saveAs } from '../settings/saveFile'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** Shows new recovery codes, which the lake cannot show again. */
  let { codes, ondone }: { codes: string[]; ondone: () => void } = $props()
  const s = w.accounts.secondFactor
  const text = $derived(`${codes.join('\n')}\n`)
  let list: HTMLElement

  async function copy() {
    if (await copyText(text, list)) toasts.info(w.live.connect.copied)
  }
</script>

<p tabindex="-1" {@attach (intro) => intro.focus()}><b>{s.saveCodes}</b> {s.saveCodesText}</p>
<ul class="card" bind:this={list} data-testid="recovery-codes">{#each codes as code (code)}<li><code>{code}</code></li>{/each}</ul>
<p class="buttons">
  <button class="button" onclick={copy}>{s.copy}</button>
  <button class="button" onclick={() => saveAs('datapunk-lake-recovery-codes.txt', new Blob([text], { type: 'text/plain' }))}>{s.download}</button>
  <button class="button primary" onclick={ondone}>{s.saved}</button>
</p>

<style>
  p {
    outline: 0;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
    gap: var(--s4) var(--s8);
    margin: 0;
    padding: var(--s12);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
  }
</style>
