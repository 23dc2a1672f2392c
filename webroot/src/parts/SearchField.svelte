<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import { isTyping } from '../logic/keys'
  import { withText } from '../logic/search-route'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  let field: HTMLInputElement
  let focused = $state(false)
  const text = $derived(router.route.page === 'search' ? (router.route.find ?? '') : '')

  function find(value: string) {
    if (router.route.page === 'search') router.update(withText(router.route, value))
    else if (value) router.navigate({ page: 'search', find: value })
  }

  function onkeydown(e: KeyboardEvent) {
    if (e.key !== '/' || isTyping(e.target) || e.ctrlKey || e.metaKey || e.altKey || !field.offsetParent) return
    e.preventDefault()
    field.focus()
    field.select()
  }

  function leave(e: KeyboardEvent) {
    if (e.key !== 'Escape') return
    if (router.route.page === 'search') history.back()
    field.blur()
  }
</script>

<svelte:window {onkeydown} />

<label class="field">
  <Search size={18} strokeWidth={1.75} aria-hidden="true" />
  <input bind:this={field} type="search" aria-label={w.bar.search} placeholder={w.bar.search} value={text} autocomplete="off" spellcheck="false"
    oninput={(e) => find(e.currentTarget.value)} onkeydown={leave} onfocus={() => (focused = true)} onblur={() => (focused = false)} data-testid="search" />
  <kbd aria-hidden="true">{focused ? 'Esc' : '/'}</kbd>
</label>

<style>
  .field {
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
