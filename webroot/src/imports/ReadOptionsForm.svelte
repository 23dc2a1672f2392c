<script lang="ts">
  import { errorText } from '../api/http'
  import type { ImportId, LedgerFile } from '../api/types'
  import { imports } from '../state/imports.svelte'
  import { w } from '../words'
  import OptionFields from './OptionFields.svelte'

  /** Reads one file of an import again with other read options, such as a time zone. */
  let { id, file }: { id: ImportId; file: LedgerFile } = $props()

  let changes = $state<Record<string, string>>({})
  const values = $derived({ ...file.options, ...changes })
  let busy = $state(false)
  let problem = $state('')

  async function submit(event: SubmitEvent) {
    event.preventDefault()
    busy = true
    problem = ''
    try {
      await imports.readAgain(id, false, [], { ...values, path: file.path })
    } catch (e) {
      problem = errorText(e)
    } finally {
      busy = false
    }
  }
</script>

<details data-testid="read-options">
  <summary>{w.add.options.change}</summary>
  <form onsubmit={submit}>
    <OptionFields {values} onchange={(name, value) => { changes[name] = value }} />
    <button class="button" disabled={busy}>{w.add.options.apply}</button>
  </form>
  {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
</details>

<style>
  summary {
    width: fit-content;
    list-style: none;
    color: var(--accent);
    font-weight: 560;
    cursor: pointer;
  }

  form {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--s8);
    padding: var(--s8) 0;
  }

  .problem {
    color: var(--bad);
  }
</style>
