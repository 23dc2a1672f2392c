<script lang="ts">
  import type { ContactRow } from '../api/mail'
  import { formatRoute } from '../logic/url'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** Contacts, or correspondents with their address as the ID and their number of emails. */
  let { people }: { people: (ContactRow & { emails?: number })[] } = $props()
</script>

<ul>
  {#each people as person (person.id)}
    <li>
      <a href={formatRoute({ ...router.route, id: person.id })} data-testid={person.emails ? 'correspondent' : 'contact'}>
        <b dir="auto">{person.name || w.people.unnamed}</b>
        <span class="dim small">{[person.emails && w.mail.emails(person.emails), person.addresses.join(', ')].filter(Boolean).join(' · ')}</span>
      </a>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr));
    gap: 0 var(--s40);
  }

  li {
    border-top: 1px solid var(--line);
  }

  a {
    display: grid;
    align-content: center;
    min-height: 64px;
    margin: 0 calc(-1 * var(--s8));
    padding: 0 var(--s8);
    border-radius: var(--r);
  }

  a:hover,
  a:focus-visible {
    background: var(--press);
  }

  a > * {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
