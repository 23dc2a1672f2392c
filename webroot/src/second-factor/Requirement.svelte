<script lang="ts">
  import { readSecondFactor, requireForMembers, type SecondFactor } from '../api/second-factor'
  import Switch from '../parts/Switch.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** The administrator's switch that requires a second factor of members. */
  const s = w.accounts.secondFactor
  const id = $props.id()
  let isRequired = $state<boolean | undefined>()

  const show = (request: Promise<SecondFactor>) => request.then((status) => (isRequired = status.requiredForMembers), (e: unknown) => lake.report(e))
  void show(readSecondFactor())
</script>

{#if isRequired !== undefined}<Switch name={s.require} on={isRequired} onswitch={(on) => show(requireForMembers(on))} describedby={id} />{/if}
<p class="dim" {id}>{s.requireText}</p>

<style>
  p {
    margin-bottom: var(--s24);
  }
</style>
