<script lang="ts">
  import { errorText } from '../api/http'
  import { trace, traces } from '../api/traces'
  import { millis } from '../logic/cache'
  import { clock, recentTime } from '../words/format'
  import { Polled } from '../state/polled.svelte'
  import { router } from '../state/router.svelte'
  import TraceList from '../traces/TraceList.svelte'
  import Waterfall from '../traces/Waterfall.svelte'
  import { w } from '../words'

  /** Recent slow and failed requests and imports. With an id, the spans of one of them. */
  const s = w.settings.traces
  const list = new Polled(traces)
  const id = $derived(router.route.id)
  const chosen = $derived(id ? trace(id) : undefined)

  $effect(() => (id ? undefined : list.poll()))
</script>

{#if chosen}
  {#snippet back()}<p><a class="link" href="#/traces">{s.title}</a></p>{/snippet}
  {#await chosen}
    <div class="page" data-idle={false}>{@render back()}<p class="lead dim" role="status">{s.loading}</p></div>
  {:then found}
    <div class="page" data-idle={true}>
      {@render back()}
      <h1>{found.name}</h1>
      <p class="lead dim">{s.reasons[found.reason]} · {recentTime(found.start)} · {millis(found.millis)}</p>
      <Waterfall trace={found} />
    </div>
  {:catch error}
    <div class="page" data-idle={true}>
      {@render back()}
      <h1>{s.unavailable}</h1>
      <p class="lead dim" lang="en">{errorText(error)}</p>
    </div>
  {/await}
{:else}
  <div class="page" data-idle={Boolean(list.latest ?? list.error)}>
    <h1>{s.title}</h1>
    {#if list.latest?.enabled}
      <p class="lead dim">{s.lead(millis(list.latest.slow_millis))}</p>
      {#if list.error}<p class="wrong num" role="status">{w.settings.cluster.asOf(clock(list.receivedAt), list.error)}</p>{/if}
      <TraceList list={list.latest} />
    {:else if list.latest}
      <p class="lead dim">{s.off}</p>
    {:else}
      <p class="lead dim" role="status">{list.error ? w.settings.cluster.retrying(list.error) : s.loading}</p>
    {/if}
  </div>
{/if}

<style>
  h1 {
    overflow-wrap: anywhere;
  }
</style>
