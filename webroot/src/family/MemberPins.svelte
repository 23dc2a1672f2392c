<script lang="ts">
  import type { LocatedMember } from '../api/family'
  import { ageText, hueOf } from '../logic/family'
  import { offsetIn } from '../logic/geo'
  import { lonLat } from '../logic/live'
  import type { View } from '../logic/url'
  import { placeMarkers, roomOfMap } from '../map/markers'
  import Initials from './Initials.svelte'

  /** The markers stand beside their positions, so that members in the same house are all visible. */
  let { members, view }: { members: LocatedMember[]; view: View } = $props()
  const SIZE = 32
  const room = roomOfMap()
  const zoom = $derived(view.zoom)
  const covers = $derived(placeMarkers(members.map(({ position }) => lonLat(position)), room.discs(), zoom, SIZE))

  $effect(() => room.cover(covers.map((cover) => ({ ...cover, clearsNames: true }))))
</script>

<div>
  {#each members as member, i (member.account)}
    {const [x, y] = $derived(offsetIn(view, lonLat(member.position)))}
    {const [dx, dy] = $derived(covers[i]?.offset ?? [0, 0])}
    {const label = $derived(`${member.displayName ? `${member.displayName} (${member.name})` : member.name}, ${ageText(member.position.ageSeconds)}`)}
    <i style:translate="{x}px {y - 1}px" style:width="{Math.hypot(dx, dy)}px" style:rotate="{Math.atan2(dy, dx)}rad" style:background="var(--town{hueOf(member.account)})"></i>
    <span style:translate="{x + dx - SIZE / 2}px {y + dy - SIZE / 2}px" role="img" aria-label={label} title={label} data-testid="other-dot"><Initials {member} /></span>
  {/each}
</div>

<style>
  div {
    position: absolute;
    inset: 0;
    overflow: hidden;
    pointer-events: none;
  }

  i,
  span {
    position: absolute;
    top: 50%;
    left: 50%;
    pointer-events: auto;
  }

  i {
    height: 2px;
    transform-origin: left;
  }
</style>
