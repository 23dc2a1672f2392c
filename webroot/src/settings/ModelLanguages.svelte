<script lang="ts">
  import { w } from '../words'
  import { locale } from '../words/locale'

  /** The languages of a model. Of many, it shows the number, which opens the list. */
  let { codes }: { codes: string[] } = $props()

  const MAX_LISTED = 3
  const languageNames = new Intl.DisplayNames(locale.tag, { type: 'language' })
  const names = $derived(codes.map((code) => languageNames.of(code) ?? code).sort(new Intl.Collator(locale.tag).compare).join(', '))
  let isOpen = $state(false)
</script>

{#if codes.length > MAX_LISTED}
  <button class="link" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>{w.search.models.languages(codes.length)}</button>{isOpen ? `: ${names}` : ''}
{:else}
  {names}
{/if}
