<script lang="ts" module>
  export interface Row {
    key: string
    /** Hue of the town, or undefined where nothing is known. */
    hue?: number | undefined
    text: string
    number?: string | undefined
    isNow?: boolean
    href?: string | undefined
    year?: number | undefined
  }
</script>

<script lang="ts">

  /** What the ribbon says about one date or period, as a list beside it. */
  let { rows }: { rows: Row[] } = $props()
</script>

<ol>
  {#each rows as r (r.key)}
    <li class={{ now: r.isNow, dim: r.hue === undefined }}>
      <svelte:element this={r.href ? 'a' : 'span'} href={r.href}>
        {#if r.year}<em class="num dim">{r.year}</em>{/if}
        <i class={['dot', { hatched: r.hue === undefined }]} style:--c={r.hue === undefined ? 'transparent' : `var(--town${r.hue})`}></i>
        <span class="name">{r.text}</span>
        {#if r.number}<span class="small num dim">{r.number}</span>{/if}
      </svelte:element>
    </li>
  {/each}
</ol>

<style>
  li > :global(*) {
    display: flex;
    align-items: center;
    gap: var(--s8);
    height: 24px;
    overflow: hidden;
    white-space: nowrap;
  }

  li > :global(a:hover) {
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  .now {
    font-weight: 620;
  }

  em {
    display: none;
  }

  .name {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .small {
    flex: none;
    margin-inline-start: auto;
    font-weight: 400;
  }

  @media (max-width: 700px) {
    li > :global(*) {
      height: 36px;
    }

    em {
      display: inline;
      width: 40px;
    }
  }
</style>
