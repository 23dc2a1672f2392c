<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import { isTyping } from '../logic/keys'
  import { withText } from '../logic/search-route'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import SuggestedQuestions from './SuggestedQuestions.svelte'

  let field: HTMLInputElement
  let focused = $state(false)
  /** A click or the shortcut opens the suggestions, so that they are not in the way of the Tab key. */
  let isSuggesting = $state(false)
  const text = $derived(router.route.page === 'search' ? (router.route.find ?? '') : '')

  function find(value: string) {
    if (router.route.page === 'search') router.update(withText(router.route, value))
    else if (value) router.navigate({ page: 'search', find: value })
  }

  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'Escape') isSuggesting = false
    if (e.key !== '/' || isTyping(e.target) || e.ctrlKey || e.metaKey || e.altKey || !field.offsetParent) return
    e.preventDefault()
    field.focus()
    field.select()
    isSuggesting = true
  }

  function leave(e: KeyboardEvent) {
    // This closes the keyboard of a tablet, which covers the results.
    if (e.key === 'Enter' && !e.isComposing && matchMedia('(pointer: coarse)').matches) field.blur()
    if (e.key !== 'Escape') return
    if (router.route.page === 'search') history.back()
    field.blur()
  }
</script>

<svelte:window {onkeydown} onhashchange={() => (isSuggesting = false)} />

<div class="search" onfocusout={(e) => (isSuggesting &&= e.currentTarget.contains(e.relatedTarget as Node | null))}>
  <label class="field">
    <Search size={18} strokeWidth={1.75} aria-hidden="true" />
    <input bind:this={field} type="search" enterkeyhint="search" aria-label={w.bar.search} placeholder={w.bar.search} value={text} autocomplete="off" spellcheck="false"
      oninput={(e) => find(e.currentTarget.value)} onkeydown={leave} onclick={() => (isSuggesting = true)} onfocus={() => (focused = true)} onblur={() => (focused = false)} data-testid="search" />
    <kbd aria-hidden="true">{focused ? 'Esc' : '/'}</kbd>
  </label>
  {#if isSuggesting && router.route.page !== 'search'}<div class="card" tabindex="-1"><SuggestedQuestions /></div>{/if}
</div>

<style>
  .card {
    position: absolute;
    top: calc(100% + var(--s4));
    right: 0;
    z-index: 10;
    width: 380px;
  }

  .card :global(h2) {
    padding: var(--s12) var(--s12) 0;
  }

  .search {
    position: relative;
    flex: 0 1 296px;
    min-width: 0;
  }

  input::-webkit-search-cancel-button {
    display: none;
  }

  @media (max-width: 900px) {
    kbd {
      display: none;
    }
  }
</style>
