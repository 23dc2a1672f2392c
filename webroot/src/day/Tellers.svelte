<script lang="ts">
  import type { Teller } from '../logic/devices'
  import { clock } from '../words/format'
  import type { Part } from '../logic/story'
  import { w } from '../words'

  interface Props {
    tellers: Teller[]
    parts: Part[]
  }
  /** Which device told which hours of a day. */
  let { tellers, parts }: Props = $props()

  const start = $derived(parts[0]?.from ?? 0)
  const end = $derived(parts.at(-1)?.to ?? 1)
  const share = (t: number) => (100 * (t - start)) / (end - start)
  const zoneAt = (t: number) => parts.find((p) => t >= p.from && t < p.to)?.zone ?? parts.at(-1)?.zone ?? 'UTC'
  const hours = (t: Teller) => w.list(t.told.map(([from, to]) => w.day.fromTo(clock(from, zoneAt(from)), clock(to, zoneAt(to - 1)))))
</script>

<section data-testid="tellers">
  <h2>{w.fix.toldBy}</h2>
  <ul>
    {#each tellers as t (t.name)}
      <li class="small">
        <span class="dim">{t.name}</span><span class="visually-hidden">{hours(t)}</span>
        <span class="day" title={hours(t)} aria-hidden="true">{#each t.told as [from, to] (from)}<i style:left="{share(from)}%" style:width="{share(to) - share(from)}%"></i>{/each}</span>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    margin-top: var(--s24);
  }

  ul {
    display: grid;
    grid-template-columns: fit-content(45%) 1fr;
    gap: var(--s4) var(--s12);
    margin-top: var(--s4);
  }

  li {
    position: relative;
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: center;
  }

  li > :first-child {
    overflow-wrap: anywhere;
  }

  .day {
    position: relative;
    height: 12px;
    background: linear-gradient(var(--line), var(--line)) 50% / 100% 1px no-repeat;
  }

  i {
    position: absolute;
    top: 5px;
    min-width: 2px;
    height: 2px;
    background: var(--text);
  }
</style>
