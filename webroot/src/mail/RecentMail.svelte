<script lang="ts">
  import { w } from '../words'
  import ThreadList from './ThreadList.svelte'
  import { ThreadPages } from './threads.svelte'

  /** The newest threads, if there are any. */
  const pages = new ThreadPages(() => ({ junk: 'false' }), 5)
  const titleId = $props.id()
</script>

{#if pages.value?.threads.length}
  <section aria-labelledby={titleId} data-testid="recent-mail">
    <div><h2 id={titleId}>{w.mail.recent}</h2><a class="link" href="#/mail">{w.mail.back}</a></div>
    <ThreadList threads={pages.value.threads} />
  </section>
{/if}

<style>
  section {
    max-width: 640px;
    margin: var(--s24) 0;
  }

  div {
    display: flex;
    justify-content: space-between;
  }
</style>
