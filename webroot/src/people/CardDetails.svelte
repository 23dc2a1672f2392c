<script lang="ts">
  import type { Contact } from '../api/people'
  import LinkedText from '../mail/LinkedText.svelte'
  import { w } from '../words'

  /** What contact cards say, without the lines that an earlier card has too. */
  let { cards }: { cards: Contact['cards'] } = $props()

  const details = $derived.by(() => {
    const all = cards.map((card) => [...card.text.split('\n'), ...card.links.map((link) => link.url)])
    return all.flatMap((lines, i) => lines.filter((line) => !all.slice(0, i).flat().some((earlier) => earlier.toLowerCase() === line.toLowerCase()))).join('\n').trim()
  })
  const earlier = $derived([...new Set(cards.flatMap((card) => card.earlierText.split('\n')))].filter((line) => !details.split('\n').includes(line)).join('\n').trim())
</script>

{#if details}<section data-testid="person-details"><h2>{w.people.details}</h2><LinkedText text={details} /></section>{/if}
{#if earlier}<section data-testid="person-earlier"><h2>{w.people.earlierDetails}</h2><LinkedText text={earlier} /></section>{/if}
