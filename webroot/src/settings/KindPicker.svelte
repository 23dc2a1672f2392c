<script lang="ts">
  import { kindName } from '../logic/kinds'
  import { kinds } from '../state/kinds.svelte'
  import { w } from '../words'

  /** Selects the kinds of data that a program may read, and says what each one contains. The page must have loaded `kinds`. */
  let { chosen = $bindable() }: { chosen: string[] } = $props()

  const id = $props.id()
  const toggle = (kind: string) => (chosen = chosen.includes(kind) ? chosen.filter((other) => other !== kind) : [...chosen, kind])
</script>

<p>{w.apiKeys.kinds} <button type="button" class="link" onclick={() => (chosen = kinds.all.map((kind) => kind.name))}>{w.apiKeys.all}</button></p>
<div role="group" aria-label={w.apiKeys.kinds}>
  {#each kinds.all as { name: kind } (kind)}
    <p>
      <button type="button" class="chip" aria-pressed={chosen.includes(kind)} aria-describedby="{id}-{kind}" onclick={() => toggle(kind)}>{kindName(kind)}</button>
      <span class="dim" id="{id}-{kind}">{w.apiKeys.contents[kind]}</span>
    </p>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(280px, 100%), 1fr));
    gap: var(--s12) var(--s24);
  }

  span {
    display: block;
    margin-top: var(--s4);
    font: var(--t13);
  }

  .link {
    margin-inline-start: var(--s8);
  }
</style>
