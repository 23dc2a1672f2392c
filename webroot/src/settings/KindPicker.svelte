<script lang="ts">
  import { kindName } from '../logic/kinds'
  import { kinds } from '../state/kinds.svelte'
  import { w } from '../words'

  /** Selects the kinds of data that a program may read. The page must have loaded `kinds`. */
  let { chosen = $bindable() }: { chosen: string[] } = $props()

  const toggle = (kind: string) => (chosen = chosen.includes(kind) ? chosen.filter((other) => other !== kind) : [...chosen, kind])
</script>

<p>{w.apiKeys.kinds} <button type="button" class="link" onclick={() => (chosen = kinds.all.map((kind) => kind.name))}>{w.apiKeys.all}</button></p>
<div role="group" aria-label={w.apiKeys.kinds}>
  {#each kinds.all as { name: kind } (kind)}
    <button type="button" class="chip" aria-pressed={chosen.includes(kind)} title={w.add.kinds[kind]?.about} onclick={() => toggle(kind)}>{kindName(kind)}</button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
  }

  .link {
    margin-inline-start: var(--s8);
  }
</style>
