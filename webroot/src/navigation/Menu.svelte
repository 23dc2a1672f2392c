<script lang="ts">
  import type { Snippet } from 'svelte'

  interface Props {
    name: string
    /** Whether the shown page is among its links. */
    isCurrent: boolean
    /** Runs as an effect while the list is open or about to be. */
    prepare?: (() => void) | undefined
    label: Snippet
    children: Snippet
  }
  /** A button that opens a list of links: below it, or over the whole page on a phone. */
  let { name, isCurrent, prepare, label, children }: Props = $props()

  const STEPS: Record<string, number> = { ArrowDown: 1, ArrowUp: -1 }
  let button: HTMLElement
  let list: HTMLElement
  let isOpen = $state(false)
  let left = $state(0)
  let isPointedAt = $state(false)

  const isWanted = $derived(isOpen || isPointedAt)
  $effect(() => {
    if (isWanted) prepare?.()
  })

  function onbeforetoggle(event: ToggleEvent) {
    isOpen = event.newState === 'open'
    left = button.getBoundingClientRect().left
  }

  /** While the list is open, the shortcuts of the page below it get neither the arrows nor Escape. */
  function handleKey(event: KeyboardEvent) {
    const step = STEPS[event.key]
    if (!isOpen || (!step && event.key !== 'Escape')) return
    event.stopImmediatePropagation()
    if (!step) return
    event.preventDefault()
    const items = [...list.querySelectorAll<HTMLElement>('a, button')]
    const focused = items.findIndex((item) => item === document.activeElement)
    items.at(Math.max(-1, focused + step) % items.length)?.focus()
  }

  function closeAfterChoice({ target }: Event) {
    if (target instanceof Element && target.closest('a, button')) list.hidePopover()
  }

  function closeIfLeft({ target }: Event) {
    if (isOpen && target instanceof Node && target !== button && !list.contains(target)) list.hidePopover()
  }
</script>

<svelte:window onkeydowncapture={handleKey} onfocusin={closeIfLeft} onhashchange={() => isOpen && list.hidePopover()} />

<button bind:this={button} onpointerenter={() => (isPointedAt = true)} onpointerleave={() => (isPointedAt = false)} popovertarget="menu-{name}" aria-current={isCurrent || undefined} data-testid="menu-{name}">{@render label()}</button>
<div id="menu-{name}" class="card" role="presentation" popover bind:this={list} style:--left="{left}px" {onbeforetoggle} onclick={closeAfterChoice}>
  {#if isOpen}{@render children()}{/if}
</div>

<style>
  button {
    border: 0;
    background: none;
    cursor: pointer;
  }

  div {
    inset: var(--bar) auto auto min(var(--left), 100vw - 232px);
    width: 224px;
    max-height: calc(100dvh - var(--bar) - var(--s8));
    margin: 0;
    padding: var(--s4);
    border: 0;
    color: var(--text);
    white-space: normal;
  }

  div :global(:is(a, button)) {
    display: flex;
    align-items: center;
    width: 100%;
    min-height: 40px;
    padding: 0 var(--s12);
    border: 0;
    border-radius: var(--r);
    outline-offset: -2px;
    background: none;
    cursor: pointer;
  }

  div :global(:is(a:hover, button:hover, [aria-current])) {
    background: var(--press);
  }

  @media (max-width: 700px) {
    div {
      inset: 0 0 var(--tabs);
      width: auto;
      height: auto;
      max-height: none;
      border-radius: 0;
      background: var(--ground);
      box-shadow: none;
    }
  }
</style>
