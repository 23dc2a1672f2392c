<script lang="ts">
  import { w } from '../words'

  /** A field for each read option in `values`, except the columns. The value `auto` lets the reader decide. */
  let { values, onchange }: { values: Record<string, string>; onchange: (name: string, value: string) => void } = $props()

  const uid = $props.id()
  const CHOICES: Record<string, Record<string, string>> = { dateOrder: w.add.options.orders, decimalMark: w.add.options.marks }
  const SUGGESTIONS: Record<string, string[]> = {
    zone: ['UTC', ...Intl.supportedValuesOf('timeZone').filter((zone) => zone !== 'UTC')],
    encoding: ['UTF-8', 'UTF-16LE', ...[1250, 1251, 1252, 1253, 1254, 1255, 1256, 1257, 1258].map((page) => `windows-${String(page)}`), 'KOI8-R', 'x-MacRoman', 'Shift_JIS', 'GB18030', 'Big5', 'EUC-KR'],
    currency: Intl.supportedValuesOf('currency'),
  }
  const names = $derived((['currency', 'account', 'decimalMark', 'zone', 'dateOrder', 'encoding'] as const).filter((name) => name in values))
</script>

{#each names as name (name)}
  {const value = $derived(values[name] ?? 'auto')}
  {const choices = $derived(CHOICES[name])}
  <div>
    <label for="{uid}-{name}">{w.add.options.names[name]}</label>
    {#if choices}
      <select id="{uid}-{name}" class="field" {value} onchange={(event) => { onchange(name, event.currentTarget.value) }}>
        <option value="auto">{w.add.options.auto}</option>
        {#each Object.entries(choices) as [choice, label] (choice)}<option value={choice}>{label}</option>{/each}
      </select>
    {:else}
      <span class="field">
        <input
          id="{uid}-{name}" value={value === 'auto' ? '' : value} list="{uid}-{name}-list" placeholder={w.add.options.auto} autocomplete="off" spellcheck="false"
          onchange={(event) => { onchange(name, event.currentTarget.value.trim() || 'auto') }}
        />
      </span>
      <datalist id="{uid}-{name}-list">{#each SUGGESTIONS[name] ?? [] as suggestion (suggestion)}<option value={suggestion}></option>{/each}</datalist>
    {/if}
  </div>
{/each}

<style>
  div {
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
</style>
