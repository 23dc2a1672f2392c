<script lang="ts">
  import { kindNames } from '../logic/kinds'
  import Switch from '../parts/Switch.svelte'
  import { kinds } from '../state/kinds.svelte'
  import { uploads } from '../upload/uploads.svelte'
  import { w } from '../words'

  /** What new files may bring. While somebody chooses, files that have arrived wait. */
  const id = $props.id()
  $effect(() => () => choose(false))

  function choose(on: boolean) {
    kinds.choosing = on
    if (!on) uploads.startImports()
  }
</script>

<section aria-label={w.add.kindsTitle}>
  <p class="dim">
    {kinds.without.length ? w.add.kindsWithout(kindNames(kinds.without)) : w.add.kindsAll}
    <button class="link" aria-expanded={kinds.choosing} onclick={() => choose(!kinds.choosing)} data-testid="choose-kinds">{kinds.choosing ? w.add.kindsDone : w.add.kindsChoose}</button>
  </p>
  {#if kinds.without.includes('money')}<p class="dim">{w.add.importsStatementFiles}</p>{/if}
  {#if kinds.choosing}
    <ul class="card">
      {#each kinds.all as { name } (name)}
        <li>
          <Switch name={w.add.kinds[name]?.name ?? name} on={!kinds.without.includes(name)} onswitch={(on) => kinds.want(name, on)} describedby="{id}-{name}" testid="kind-{name}" />
          <span class="dim" id="{id}-{name}">{w.add.kinds[name]?.about}</span>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  section {
    margin-top: var(--s12);
  }

  .link {
    min-height: 24px;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(280px, 100%), 1fr));
    gap: var(--s4) var(--s40);
    margin-top: var(--s8);
    padding: var(--s12) var(--s24) var(--s16);
  }

  li {
    display: grid;
    align-content: start;
  }

  li span {
    font: var(--t13);
  }

  @media (max-width: 700px) {
    ul {
      padding: var(--s8) var(--s16) var(--s12);
    }
  }
</style>
