<script lang="ts">
  import type { Answer } from '../api/answers'
  import { w } from '../words'
  import { listSides } from './interpretation'
  import { linkRecord } from './links'
  import { describeAnchor, findRelated } from './relations'

  /** The trip, appointment or other records to whose time an answer is limited. */
  let { answer }: { answer: Answer } = $props()

  const { anchor } = $derived(answer)
  const related = $derived(findRelated(listSides(answer.interpretation)[0] ?? answer.interpretation))
</script>

{#if anchor && related}
  {const text = $derived(describeAnchor(related, anchor))}
  <p data-testid="anchor">
    <span class="dim">{w.answers.anchor}</span>
    {#if anchor.count === 1}<a class="link" href={linkRecord(related, anchor)}><bdi>{text}</bdi></a>{:else}<bdi>{text}</bdi>{/if}
  </p>
{/if}
