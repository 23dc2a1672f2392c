<script lang="ts">
  import type { Member } from '../api/family'
  import { hueOf, initialsOf, isStale } from '../logic/family'

  /** A member's initials in their colour. The disc is hollow unless the position is current. */
  let { member }: { member: Member } = $props()
  const hue = $derived(hueOf(member.account))
</script>

<b class={['small', { stale: isStale(member.position?.ageSeconds ?? Infinity) }]} style:--c="var(--town{hue})" style:--on="var(--on-town{hue})" aria-hidden="true">{initialsOf(member.displayName ?? member.name)}</b>

<style>
  b {
    display: grid;
    flex: none;
    place-items: center;
    width: 32px;
    height: 32px;
    border-radius: 50%;
    background: var(--c);
    color: var(--on);
    font-weight: 620;
  }

  .stale {
    border: 2px dashed var(--c);
    background: var(--ground);
    color: var(--text);
  }
</style>
