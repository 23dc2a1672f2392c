<script lang="ts">
  import { errorText } from '../api/http'
  import type { ImportId, LedgerFile } from '../api/types'
  import { imports } from '../state/imports.svelte'
  import { w } from '../words'

  /** Reads one file of an import again with another time zone, date order or encoding. */
  let { id, file }: { id: ImportId; file: LedgerFile } = $props()

  const uid = $props.id()
  const SUGGESTIONS: Record<string, string[]> = {
    zone: ['UTC', ...Intl.supportedValuesOf('timeZone').filter((zone) => zone !== 'UTC')],
    encoding: ['UTF-8', 'UTF-16LE', ...[1250, 1251, 1252, 1253, 1254, 1255, 1256, 1257, 1258].map((page) => `windows-${String(page)}`), 'KOI8-R', 'x-MacRoman', 'Shift_JIS', 'GB18030', 'Big5', 'EUC-KR'],
  }
  const names = $derived((['zone', 'dateOrder', 'encoding'] as const).filter((name) => file.options?.[name] !== undefined))
  let busy = $state(false)
  let problem = $state('')

  async function submit(event: SubmitEvent & { currentTarget: HTMLFormElement }) {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const options: Record<string, string> = { path: file.path }
    for (const name of names) {
      const value = form.get(name)
      options[name] = typeof value === 'string' && value.trim() ? value.trim() : 'auto'
    }
    busy = true
    problem = ''
    try {
      await imports.readAgain(id, false, [], options)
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
    {#each names as name (name)}
      {@const value = file.options?.[name] ?? 'auto'}
      <div>
        <label for="{uid}-{name}">{w.add.options.names[name]}</label>
        {#if name === 'dateOrder'}
          <select id="{uid}-{name}" class="field" {name} {value}>
            <option value="auto">{w.add.options.auto}</option>
            {#each Object.entries(w.add.options.orders) as [order, label] (order)}<option value={order}>{label}</option>{/each}
          </select>
        {:else}
          <span class="field"><input id="{uid}-{name}" {name} value={value === 'auto' ? '' : value} list="{uid}-{name}-list" placeholder={w.add.options.auto} autocomplete="off" spellcheck="false" /></span>
          <datalist id="{uid}-{name}-list">{#each SUGGESTIONS[name] ?? [] as suggestion (suggestion)}<option value={suggestion}></option>{/each}</datalist>
        {/if}
      </div>
    {/each}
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

  form > div {
    flex: 1 1 160px;
    min-width: 0;
  }

  label {
    color: var(--dim);
    font: var(--t13);
  }

  select {
    width: 100%;
  }

  .problem {
    color: var(--bad);
  }
</style>
