<script lang="ts">
  import Section from '../settings/Section.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import Checklist from './Checklist.svelte'
  import { checklist } from './steps.svelte'

  /** The checklist in the settings, or the way back to it. */
  const s = w.settings.checklist
  const isDismissed = $derived(!!lake.session?.checklistDismissed)
  $effect(() => {
    if (isDismissed) void checklist.load()
  })
</script>

<Checklist />
{#if isDismissed}
  <Section title={s.title}>
    <div class="line">
      <span>{checklist.isFinished ? s.isFinished : s.isDismissed}</span>
      {#if !checklist.isFinished}<button class="link" onclick={() => checklist.setDismissed(false)}>{s.show}</button>{/if}
    </div>
  </Section>
{/if}
