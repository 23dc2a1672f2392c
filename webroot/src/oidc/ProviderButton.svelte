<script lang="ts">
  import type { Snippet } from 'svelte'
  import { w } from '../words'
  import FailureText from './FailureText.svelte'
  import { describeFailure, type Failure, type Flow, prepare } from './flow'

  interface Props {
    label: string
    flow: () => Flow
    /** Offered if the session is too old to link an identity. */
    stale?: Snippet
  }
  /** Sends the browser to the provider. */
  let { label, flow, stale }: Props = $props()
  let busy = $state(false)
  let failure = $state.raw<Failure | undefined>()

  async function leave() {
    if (busy) return
    busy = true
    failure = undefined
    try {
      location.assign(await prepare(flow()))
    } catch (e) {
      failure = describeFailure(e)
      busy = false
    }
  }
</script>

<!-- The Back button may restore the page as it was when it left. -->
<svelte:window onpageshow={() => (busy = false)} />

<div>
  <button type="button" class="button" aria-busy={busy} onclick={leave}>{busy ? w.oidc.connecting : label}</button>
  {#if failure}<FailureText {failure} />{/if}
  {#if failure?.code === 'sign-in-stale'}{@render stale?.()}{/if}
</div>

<style>
  div {
    display: grid;
    justify-items: start;
    gap: var(--s8);
  }
</style>
