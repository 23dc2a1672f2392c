<script lang="ts">
  import { tick } from 'svelte'
  import { w } from '../words'

  interface Props {
    name: string
    /** Stands beside the name while nothing is typed. */
    text: string
    value?: string
    action: string
    /** Number of characters. */
    most: number
    isSecret?: boolean
    /** Tells whether it is saved. */
    onsave: (value: string) => Promise<boolean>
    onremove?: (() => void) | undefined
  }
  /** A line that opens into a field: Enter saves, Escape leaves. */
  let { name, text, value = '', action, most, isSecret = false, onsave, onremove }: Props = $props()
  let draft = $state<string | undefined>()
  let opener = $state<HTMLElement | undefined>()

  async function leave() {
    draft = undefined
    await tick()
    opener?.focus()
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    if (await onsave(draft ?? '')) await leave()
  }
</script>

{#if draft === undefined}
  <div class="line">
    <span>{name} <span class="dim">{text}</span></span>
    <span class="links">
      {#if onremove}<button class="link" onclick={onremove}>{w.settings.streets.remove}</button>{/if}
      <button class="link" bind:this={opener} onclick={() => (draft = value)}>{action}</button>
    </span>
  </div>
{:else}
  <form class="line" onsubmit={save}>
    <input class="input" type={isSecret ? 'password' : 'text'} aria-label={name} placeholder={name} bind:value={draft} required maxlength={most} autocomplete={isSecret ? 'new-password' : 'off'}
      onkeydown={(e) => e.key === 'Escape' && leave()} {@attach (el) => el.focus()} />
    <button class="button primary">{w.save}</button>
    <button type="button" class="link" onclick={leave}>{w.cancel}</button>
  </form>
{/if}

<style>
  .links {
    display: flex;
    gap: var(--s16);
  }
</style>
