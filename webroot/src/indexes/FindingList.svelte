<script lang="ts">
  import Info from '@lucide/svelte/icons/info'
  import Lightbulb from '@lucide/svelte/icons/lightbulb'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import type { Finding, IndexFix } from '../api/indexes'
  import { w } from '../words'

  interface Props {
    findings: Finding[]
    busy: boolean
    onfix: (action: IndexFix, name: string) => void
  }
  /** Problems, advice and notes, each with the button that resolves it. */
  let { findings, busy, onfix }: Props = $props()
  const s = w.settings.indexes
  const ICONS = { problem: TriangleAlert, advice: Lightbulb, note: Info }
</script>

<ul class="rows" data-testid="findings">
  {#each findings as finding (`${finding.code} ${finding.index} ${finding.detail}`)}
    {const { index, fix, severity } = $derived(finding)}
    {const Icon = $derived(ICONS[severity])}
    {const translated = $derived(s.messages[finding.code]?.(finding.figures))}
    <li class={['note', { bad: severity === 'problem', dim: severity === 'note' }]}>
      <Icon size={20} strokeWidth={1.75} role="img" aria-label={s.severities[severity]} />
      <p>
        {#if index}<b>{index}</b><br />{/if}
        <span lang={translated ? undefined : 'en'}>{translated ?? finding.message}</span>
        {#if finding.detail}<br /><span class="small dim" lang="en">{finding.detail}</span>{/if}
      </p>
      {#if fix}<button class="button" aria-disabled={busy} aria-label="{s.actions[fix]}: {index}" onclick={() => onfix(fix, index)}>{s.actions[fix]}</button>{/if}
    </li>
  {/each}
</ul>

<style>
  li {
    padding: var(--s12) 0;
  }

  p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  @media (max-width: 700px) {
    li {
      display: grid;
      grid-template-columns: 20px minmax(0, 1fr);
    }

    button {
      grid-column: 2;
      justify-self: start;
    }
  }
</style>
