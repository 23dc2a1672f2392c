<script lang="ts">
  import { onMount } from 'svelte'
  import { w } from '../words'
  import FailureText from './FailureText.svelte'
  import { CALLBACK_PATH, complete, CONTINUE, describeFailure, type Failure, type Flow, prepare, signInFlow, takeFlow } from './flow'

  /** Where the provider, or another shard, sends the browser. It is only seen for long if something fails. */
  const s = w.oidc
  /** Another attempt would end in the same way. */
  const FINAL = ['identity-unknown', 'account-disabled', 'sign-in-stale', 'oidc-off', 'shard-elsewhere']
  const query = location.search
  const started = takeFlow()
  const flow: Flow = query === CONTINUE ? { ...signInFlow(), isContinued: true } : (started ?? signInFlow())
  const isLinking = flow.purpose === 'link'
  let failure = $state.raw<Failure | undefined>()

  // The code must stay neither in the address bar nor in the tab's history.
  history.replaceState(null, '', CALLBACK_PATH)

  async function open(next: Promise<string>) {
    failure = undefined
    try {
      location.replace(await next)
    } catch (e) {
      failure = describeFailure(e)
    }
  }

  onMount(() => void open(query === CONTINUE ? prepare(flow) : complete(started, new URLSearchParams(query))))
</script>

<main id="main" class="standalone" data-idle={!!failure}>
  {#if failure}
    <h1 class="large">{isLinking ? s.linkFailed : s.signInFailed}</h1>
    <FailureText {failure} />
    <p class="actions">
      {#if !FINAL.includes(failure.code ?? '')}<button class="button primary" onclick={() => open(prepare(flow))}>{w.tryAgain}</button>{/if}
      <a class="button" href="/{flow.hash}">{s.back}</a>
    </p>
  {:else}
    <h1 class="large">{isLinking ? s.linking : s.signingIn}</h1>
  {/if}
</main>
