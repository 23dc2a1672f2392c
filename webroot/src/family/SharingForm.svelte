<script lang="ts">
  import { type Family, share, type Sharing } from '../api/family'
  import { errorText } from '../api/http'
  import { isOwnTracker } from '../logic/live'
  import { devices } from '../state/devices.svelte'
  import { w } from '../words'

  /** Opts in and out, and chooses the device whose position is shared. */
  let { current, onchanged }: { current: Sharing; onchanged: (family: Family) => void } = $props()
  const s = w.family
  let problem = $state('')
  let busy = $state(false)
  /** What was chosen here and is not saved yet. The empty text stands for the newest of all devices. */
  let chosen = $state<string | undefined>()

  const own = $derived(devices.all?.filter(isOwnTracker) ?? [])
  const device = $derived(chosen ?? current.device ?? '')

  async function save(sharing: boolean) {
    chosen = device
    busy = true
    problem = ''
    try {
      onchanged(await share({ sharing, device: (sharing && device) || null }))
    } catch (e) {
      problem = errorText(e)
    }
    // While sharing, the server's choice is shown. Otherwise the device stays chosen for the next opt-in.
    if (current.sharing) chosen = undefined
    busy = false
  }

  function choose(id: string) {
    chosen = id
    if (current.sharing) void save(true)
  }
</script>

<h2>{current.sharing ? s.sharing : s.whatTitle}</h2>
<p>{s.what}</p>
{#if own.length || device}
  <label>
    <span class="small dim">{s.device}</span>
    <select class="input" bind:value={() => device, choose}>
      <option value="">{s.newest}</option>
      {#each own as d (d.id)}<option value={d.id}>{d.name}</option>{/each}
      {#if device && !own.some((d) => d.id === device)}<option value={device}>{device}</option>{/if}
    </select>
  </label>
{:else if devices.all}
  <p class="dim">{s.noDevice} <a class="link" href="#/devices">{w.live.connect.title}</a></p>
{/if}
{#if problem}<p class="wrong" role="alert">{problem}</p>{/if}
<div class="actions"><button class={['button', { primary: !current.sharing }]} aria-busy={busy} onclick={() => busy || save(!current.sharing)}>{current.sharing ? s.stop : s.start}</button></div>
<p class="small dim">{s.ownTracks}</p>

<style>
  h2 {
    margin-top: var(--s24);
  }

  p,
  label {
    display: block;
    margin-top: var(--s8);
  }

  .actions {
    margin-bottom: var(--s16);
  }
</style>
