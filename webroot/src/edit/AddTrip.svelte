<script lang="ts">
  import { w } from '../words'
  import EditDialog from './EditDialog.svelte'

  /** Makes some days a trip. */
  const s = w.lifeEdits
  let isOpen = $state(false)
  let name = $state('')
  let first = $state('')
  let last = $state('')

  function open() {
    name = first = last = ''
    isOpen = true
  }
</script>

<p><button class="link" onclick={open}>{s.add}</button></p>
{#if isOpen}
  <EditDialog title={s.add} hint={s.addHint} corrections={[{ kind: 'add-trip', first_day: first, last_day: last, name: name.trim() }]} done={s.added} onclose={() => (isOpen = false)}>
    <label><span class="small dim">{s.title}</span><input class="input" maxlength="200" bind:value={name} /></label>
    <label><span class="small dim">{s.first}</span><input class="input" type="date" min="1900-01-01" max="2100-12-31" required bind:value={first} /></label>
    <label><span class="small dim">{s.last}</span><input class="input" type="date" min={first} max="2100-12-31" required bind:value={last} /></label>
  </EditDialog>
{/if}
