<script lang="ts">
  import type { Member } from '../api/family'
  import { ageText, isStale } from '../logic/family'
  import { percentText } from '../words/format'
  import { LOW_BATTERY } from '../logic/live'
  import { w } from '../words'

  /** A member with the age of their position and their battery level. A click shows them on the map. */
  let { member, onshow }: { member: Member; onshow: () => void } = $props()
  const s = w.family
  const { name, position, battery } = $derived(member)
</script>

<li data-testid="member">
  <button disabled={!position} onclick={onshow}>
    <span class="who">
      <b><bdi>{name}</bdi> {member.self ? s.you : ''}</b>
      <span class="small dim">
        {#if position && isStale(position.ageSeconds)}<b class="stale">{s.stale}</b>{/if}
        {position ? [ageText(position.ageSeconds), position.accuracy && w.live.within(position.accuracy)].filter(Boolean).join(', ') : s.noPosition}
      </span>
    </span>
    {#if battery !== null}<span class="small num" class:wrong={battery <= LOW_BATTERY}>{w.live.battery} {percentText(battery)}</span>{/if}
  </button>
</li>

<style>
  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s16);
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
