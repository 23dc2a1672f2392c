<script lang="ts">
  import { onDestroy } from 'svelte'
  import { advanceSignIn, type ConnectionSettings, type SignIn } from '../api/connections'
  import CopyValue from '../parts/CopyValue.svelte'
  import { w } from '../words'

  /** Shows the code of a sign-in with Microsoft for as long as that waits for its user. */
  const s = w.connections
  let waiting = $state.raw<SignIn>()
  let isClosed = false

  onDestroy(() => (isClosed = true))

  /** Resolves with the ticket, or with nothing if the form was closed meanwhile. */
  export async function run(settings: ConnectionSettings): Promise<string | undefined> {
    try {
      let step = await advanceSignIn(settings)
      while (!step.done) {
        waiting = step
        await new Promise((resolve) => setTimeout(resolve, step.interval * 1000))
        if (isClosed) return undefined
        step = await advanceSignIn({ ...settings, ticket: step.ticket })
      }
      return isClosed ? undefined : step.ticket
    } finally {
      waiting = undefined
    }
  }
</script>

{#if waiting}
  <div data-testid="device-sign-in" {@attach (box: HTMLElement) => { box.scrollIntoView({ block: 'center' }) }}>
    <p>{s.enterCode} <a class="link" href={waiting.address} target="_blank" rel="noreferrer">{waiting.address}</a></p>
    <dl><CopyValue label={s.code} value={waiting.code} /></dl>
  </div>
{/if}
