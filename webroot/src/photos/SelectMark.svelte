<script lang="ts">
  import Check from '@lucide/svelte/icons/check'

  interface Props {
    label: string
    checked: boolean
    /** Whether the Tab key reaches it. */
    isTabStop?: boolean
    onclick: (e: MouseEvent) => void
  }
  /** The round checkbox of a photo or a month. */
  let { label, checked, isTabStop = false, onclick }: Props = $props()
</script>

<button type="button" role="checkbox" aria-checked={checked} aria-label={label} tabindex={isTabStop ? 0 : -1} {onclick} data-testid="select-mark"><span><Check size={14} strokeWidth={3} aria-hidden="true" /></span></button>

<style>
  button {
    display: grid;
    flex: none;
    place-items: center;
    width: 32px;
    height: 32px;
    padding: 0;
    border: 0;
    background: none;
    cursor: pointer;
  }

  span {
    display: grid;
    place-items: center;
    width: 20px;
    height: 20px;
    border: 2px solid #fff;
    border-radius: 50%;
    background: #0005;
    box-shadow: 0 0 0 1px #0005;
    color: transparent;
  }

  [aria-checked='true'] span {
    border-color: var(--ground);
    background: var(--text);
    color: var(--ground);
  }
</style>
