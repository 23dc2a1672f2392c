<script lang="ts">
  import { untrack } from 'svelte'
  import { setMapCredentials } from '../map/credentials'
  import Mark from '../parts/Mark.svelte'
  import { w } from '../words'
  import { VisitorClient } from './client'
  import PasswordForm from './PasswordForm.svelte'
  import SharedView from './SharedView.svelte'
  import { titleOf } from './view'
  import { Visit } from './visit.svelte'

  // The page at /share#TOKEN. Browsers send the fragment to no server, so the token is in no log.

  const s = w.shared
  const product = document.title
  let token = $state(location.hash.slice(1))
  const client = $derived(new VisitorClient(token))
  const visit = $derived(new Visit(client))

  $effect(() => {
    const current = visit
    setMapCredentials({ headers: client.headers })
    untrack(() => void current.check())
    return () => current.stop()
  })
  $effect(() => void (document.title = visit.view ? titleOf(visit.view) : product))
</script>

<svelte:window onhashchange={() => (token = location.hash.slice(1))} ononline={() => visit.check()} />
<svelte:document onvisibilitychange={() => document.hidden || visit.check()} />

{#snippet notice()}
  <p class="wrong" role="status">{visit.problem ? s.offline : ''}</p>
{/snippet}

{#if visit.view}
  <main><SharedView view={visit.view} streets={visit.streets} loadPhoto={client.photo} {notice} /></main>
{:else}
  <main class="standalone" data-idle={!!visit.problem} data-testid="visit-{visit.problem ?? 'loading'}">
    <Mark size={40} />
    {#if !visit.problem}
      <p role="status">{s.loading}</p>
    {:else if visit.problem === 'password' || visit.problem === 'wrong-password'}
      <PasswordForm {client} ondone={() => visit.check()} />
    {:else}
      {const { title, text } = $derived(s.problems[visit.problem])}
      <div role="alert"><h1>{title}</h1></div>
      <p class="dim">{text}</p>
      {#if visit.problem === 'unavailable'}<p><button class="button" onclick={() => visit.check()}>{s.retry}</button></p>{/if}
    {/if}
  </main>
{/if}

<style>
  main {
    height: 100%;
  }

  .standalone {
    max-width: 480px;
    margin: auto;
  }
</style>
