<script lang="ts">
  import type { Member } from '../api/family'
  import { ageText, isStale } from '../logic/family'
  import { percentText } from '../words/format'
  import { LOW_BATTERY } from '../logic/live'
  import { w } from '../words'
  import Initials from './Initials.svelte'

  /** A member with their town, the age of their position and their battery level. A click shows them on the map. */
  let { member, onshow }: { member: Member; onshow: () => void } = $props()
  const s = w.family
  const { name, displayName, town, position, battery } = $derived(member)
</script>

<li data-testid="member">
  <button disabled={!position} onclick={onshow}>
    <Initials {member} />
    <span class="who">
      <b><bdi>{displayName ?? name}</bdi> {member.self ? s.you : ''}</b>
      {#if position}<span>{town || w.atSea}</span>{/if}
      <span class="small dim">
        {#if position && isStale(position.ageSeconds)}<b class="stale">{s.stale}</b>{/if}
        {position ? [ageText(position.ageSeconds), position.accuracy && w.live.within(position.accuracy)].filter(Boolean).join(', ') : s.noPosition}
      </span>
      {#if displayName && !member.self}<span class="small dim">{w.accounts.signsInAs} <bdi>{name}</bdi></span>{/if}
    </span>
    {#if battery !== null}<span class={['small num', { wrong: battery <= LOW_BATTERY }]}>{w.live.battery} {percentText(battery)}</span>{/if}
  </button>
</li>

<style>
  button {
    display: flex;
    align-items: center;
    gap: var(--s12);
    width: 100%;
    padding: var(--s8) 0;
    border: 0;
    background: none;
    text-align: start;
  }

  button:enabled:hover {
    background: var(--press);
    cursor: pointer;
  }

  .who {
    display: grid;
    flex: 1;
    overflow-wrap: anywhere;
  }

  .num {
    flex: none;
  }

  .stale {
    padding: 0 var(--s4);
    border: 1px dashed var(--edge);
    border-radius: 4px;
    color: var(--text);
  }
</style>
