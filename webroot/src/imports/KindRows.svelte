<script lang="ts">
  import type { ImportId } from '../api/types'
  import { count } from '../words/format'
  import { type KindCount, kindName } from '../logic/kinds'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { kinds } from '../state/kinds.svelte'
  import { w } from '../words'

  interface Props {
    rows: KindCount[]
    /** What was left out or removed, and can be read from the files. */
    without?: string[]
    /** Only of this import; without it of all. */
    id?: ImportId
  }
  /** How much there is of each kind of data. Each can be removed without the rest. */
  let { rows, without = [], id }: Props = $props()
  /** The kind about which the dialog asks, or asked last. */
  let asked = $state('')
  let confirming = $state(false)
  let attachments = $state(true)
  let busy = $state('')

  function ask(name: string) {
    asked = name
    attachments = true
    confirming = true
  }

  async function run(name: string, work: Promise<void>) {
    busy = name
    await work
    busy = ''
  }
</script>

<ul class="rows">
  {#each rows as { name, count: n } (name)}
    {@const isOut = without.includes(name)}
    <li>
      <span>{kindName(name)} <span class="dim num">{isOut ? w.add.leftOutKind : count(n)}</span></span>
      {#if isOut && id !== undefined}
        <button class="link" disabled={!!busy} aria-label="{w.add.readKind}: {kindName(name)}" onclick={() => run(name, kinds.readAgain(name, [id]))}>{w.add.readKind}</button>
      {:else}
        <button class="link" disabled={!!busy} aria-label="{w.add.removeKind}: {kindName(name)}" onclick={() => ask(name)} data-testid="remove-{name}">{busy === name ? w.add.removing : w.add.removeKind}</button>
      {/if}
    </li>
  {/each}
</ul>

{#if asked}
  <ConfirmDialog bind:open={confirming} title={w.add.removeKindTitle(w.add.kinds[asked]?.within ?? asked)} confirm={w.add.removeKind} onconfirm={() => run(asked, kinds.remove(asked, id, asked === 'chats' && attachments))}>
    {id === undefined ? w.add.removeKindText : w.add.removeKindOfText}
    {#if asked === 'chats'}<label><input type="checkbox" bind:checked={attachments} data-testid="with-attachments" />{w.items.chatFiles}</label>{/if}
  </ConfirmDialog>
{/if}

<style>
  label {
    display: flex;
    gap: var(--s8);
    align-items: baseline;
    margin-top: var(--s12);
  }

  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s16);
    min-height: var(--control);
  }
</style>
