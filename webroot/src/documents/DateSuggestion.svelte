<script lang="ts">
  import { correct } from '../state/corrections.svelte'
  import { w } from '../words'
  import { dayOf, shortDayAndYear } from '../words/format'

  /** Offers a date from the text of a document. The button goes once it is used, so `onapply` must move the focus. */
  let { id, date, onapply }: { id: string; date: string; onapply: () => void } = $props()

  let isSaving = $state(false)

  async function apply() {
    if (isSaving) return
    isSaving = true
    onapply()
    await correct([{ kind: 'date-document', document: id, date, seen: { date: '' } }], w.documents.edit.done)
    isSaving = false
  }
</script>

<p><button class="button" aria-busy={isSaving} onclick={apply} data-testid="use-suggested-date">{w.documents.edit.useSuggested(shortDayAndYear(dayOf(date)))}</button></p>

<style>
  p {
    margin-block: var(--s4);
  }
</style>
