<script lang="ts">
  import { formatAmount } from '../answers/amounts'
  import AnswerList from '../answers/AnswerList.svelte'
  import { linkRecord } from '../answers/links'
  import { loadAnswer } from '../answers/load'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { dayOf, isoOf, shortDayAndYear } from '../words/format'
  import type { Shown } from './period'
  import Workouts from './Workouts.svelte'

  /** The workouts of a period, sorted and filtered as the URL says, and the personal records of the selected sport. */
  let { shown, zone }: { shown: Shown; zone: string } = $props()

  const MEASURES = ['distance', 'duration'] as const
  const SPORTS = Object.keys(w.answers.sports) as (keyof typeof w.answers.sports)[]
  const options = $derived(router.route.options ?? {})
  const measure = $derived(MEASURES.find((known) => known === options['sort']))
  const sport = $derived(SPORTS.find((known) => known === options['sport']))
  const list = $derived({ operation: 'list', subject: 'workouts', ...(sport && { sport }) } as const)
  const ranking = loadAnswer(() => ({ operation: 'rank', subject: 'workouts', by: 'sport', measure: 'count' }))
  const sports = $derived(SPORTS.filter((code) => code === sport || ranking.value?.answer?.rows?.some((row) => row.name === code)))
  const records = MEASURES.map((by) => ({ by, loaded: loadAnswer(() => ({ ...list, measure: by, limit: 1 })) }))

  const setOption = (name: string, value: string) => router.update({ options: { ...options, [name]: value } }, true)
</script>

<section>
  <h2>{w.entries.names.workout}</h2>
  <div class="filters">
    <select class="input" aria-label={w.answers.sport} value={sport ?? ''} onchange={(e) => setOption('sport', e.currentTarget.value)}>
      <option value="">{w.answers.allSports}</option>
      {#each sports as code (code)}<option value={code}>{w.answers.sports[code]}</option>{/each}
    </select>
    <select class="input" aria-label={w.search.sort} value={measure ?? ''} onchange={(e) => setOption('sort', e.currentTarget.value)}>
      <option value="">{w.search.sorts.newest}</option>
      {#each MEASURES as by (by)}<option value={by}>{w.answers.longestBy[by]}</option>{/each}
    </select>
  </div>
  <div class="records" data-testid="personal-records">
    <h3>{w.answers.personalRecords}</h3>
    {#each records as { by, loaded } (by)}
      {const answer = $derived(loaded.value?.answer)}
      {const row = $derived(answer?.rows?.[0])}
      {#if answer && row?.value && 'start' in row}
        <p>{w.answers.longestBy[by]}: <a class="link" href={linkRecord(list, row)}>{formatAmount(answer, row.value)}</a> <span class="dim small">{shortDayAndYear(dayOf(row.date))}</span></p>
      {/if}
    {/each}
  </div>
  {#if sport || measure}
    <AnswerList query={{ ...list, ...(measure && { measure }), from: shown.from, to: isoOf(dayOf(shown.to) - 1) }} />
  {:else}
    {#key shown}<Workouts {shown} {zone} />{/key}
  {/if}
</section>

<style>
  .filters {
    display: flex;
    gap: var(--s8);
    max-width: 480px;
    margin: var(--s8) 0;
  }

  .filters select {
    width: auto;
    flex: auto;
  }

  .records {
    min-height: 3lh;
    margin-bottom: var(--s8);
  }
</style>
