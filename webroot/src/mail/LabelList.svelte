<script lang="ts">
  import { count } from '../words/format'
  import { formatRoute } from '../logic/url'
  import { w } from '../words'
  import type { LabelGroup } from './labels'

  /** The labels with their numbers of emails. Choosing one keeps the other filters. */
  let { groups, options }: { groups: LabelGroup[]; options: Record<string, string> } = $props()
</script>

{#snippet link(label: string, name: string, emails?: number)}
  <li>
    <a href={formatRoute({ page: 'mail', options: { ...options, label } })} aria-current={label === (options.label ?? '') ? 'true' : undefined} title={name}>
      <bdi>{name}</bdi>
      {#if emails !== undefined}<span class="dim small num" aria-hidden="true">{count(emails)}</span><span class="visually-hidden">{w.mail.emails(emails)}</span>{/if}
    </a>
  </li>
{/snippet}

<nav aria-label={w.mail.labelList} data-testid="mail-labels">
  {#each groups as { title, labels } (title)}
    {#if !title || labels.length}
      {#if title}<h2 class="dim">{title}</h2>{/if}
      <ul>
        {#if !title}{@render link('', w.mail.back)}{/if}
        {#each labels as { label, name, emails } (label)}{@render link(label, name, emails)}{/each}
      </ul>
    {/if}
  {/each}
</nav>

<style>
  nav {
    margin: var(--s16) 0 0 calc(-1 * var(--s8));
  }

  h2 {
    margin: var(--s16) var(--s8) var(--s4);
    font: var(--t13);
  }

  a {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s8);
    min-height: 36px;
    padding: 0 var(--s8);
    border-radius: var(--r);
  }

  a:hover,
  a[aria-current] {
    background: var(--press);
  }

  a[aria-current] bdi {
    font-weight: 600;
  }

  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  /* The filters offer the same choice. */
  @media (max-width: 900px) {
    nav {
      display: none;
    }
  }
</style>
