<script lang="ts">
  import { w } from '../words'
  import { count } from '../words/format'

  interface Props {
    lists: { key: string; title: string; rows: { name: string; detail: string | undefined; count: number; href: string }[] }[]
    describe: (count: number) => string
  }
  /** Ranked names, of which the first few are shown until the user asks for more. */
  let { lists, describe }: Props = $props()

  const FEW = 5
  let isExpanded = $state(false)
</script>

<div class="lists">
  {#each lists.filter(({ rows }) => rows.length) as { key, title, rows } (key)}
    <div>
      <h3>{title}</h3>
      <ol data-testid="top-{key}">
        {#each isExpanded ? rows : rows.slice(0, FEW) as row, i (i)}
          <li>
            <a href={row.href} title={[row.name, row.detail].filter(Boolean).join(', ')}>
              <span class="name"><bdi>{row.name}</bdi> {#if row.detail}<bdi class="dim">{row.detail}</bdi>{/if}</span>
              <span class="num" aria-hidden="true">{count(row.count)}</span><span class="visually-hidden">{describe(row.count)}</span>
            </a>
          </li>
        {/each}
      </ol>
    </div>
  {/each}
</div>
{#if lists.some(({ rows }) => rows.length > FEW)}
  <button class="link" aria-expanded={isExpanded} onclick={() => (isExpanded = !isExpanded)}>{isExpanded ? w.listening.fewer : w.listening.more}</button>
{/if}

<style>
  h3 {
    font: inherit;
    font-weight: 620;
  }

  .lists {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(240px, 100%), 1fr));
    gap: var(--s12) var(--s40);
    margin: var(--s12) 0 var(--s4);
  }

  .lists > div {
    min-width: 0;
    max-width: 480px;
  }

  li a {
    position: relative;
    display: flex;
    justify-content: space-between;
    gap: var(--s12);
    padding: var(--s4) 0;
  }

  li a:hover .name {
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  @media print {
    .link {
      display: none;
    }
  }
</style>
