<script lang="ts">
  import AnswerList from '../answers/AnswerList.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { dayOf, isoOf, today } from '../words/format'

  const range = $derived(router.route.range)
  const period = $derived(range && { from: range.from, to: isoOf(dayOf(range.to) - 1) })
  const years = $derived(lake.life?.overview.years.map(({ year }) => String(year)).toReversed() ?? [])
  const selected = $derived(period ? (years.find((year) => period.from === `${year}-01-01` && period.to === `${year}-12-31`) ?? 'custom') : '')
  let from = $derived(period?.from ?? isoOf(lake.life?.first ?? today()))
  let last = $derived(period?.to ?? isoOf(lake.life?.last ?? today()))

  const selectYear = (year: string) => router.update({ range: year ? { from: `${year}-01-01`, to: `${Number(year) + 1}-01-01` } : undefined }, true)

  function applyDates(e: SubmitEvent) {
    e.preventDefault()
    router.update({ range: { from, to: isoOf(dayOf(last) + 1) } }, true)
  }
</script>

<div class="page" data-idle={lake.life !== undefined}>
  <div class="content">
    <h1>{w.pages.countries}</h1>
    <p class="dim">{w.answers.countriesRule}</p>
    <form class="actions" onsubmit={applyDates}>
      <label>{w.vitals.interval}
        <select class="input" value={selected} onchange={(e) => selectYear(e.currentTarget.value)}>
          <option value="">{w.answers.allTime}</option>
          {#each years as year (year)}<option value={year}>{year}</option>{/each}
          <option value="custom" disabled>{w.answers.customPeriod}</option>
        </select>
      </label>
      <label>{w.search.form.from}<input class="input" type="date" required max="9998-12-31" bind:value={from} /></label>
      <label>{w.search.form.to}<input class="input" type="date" required min={from} max="9998-12-31" bind:value={last} /></label>
      <button class="button">{w.search.form.apply}</button>
    </form>
    <AnswerList query={{ operation: 'rank', subject: 'days', by: 'country', ...period }} />
  </div>
</div>

<style>
  .content {
    max-width: 800px;
  }

  form {
    align-items: end;
    margin-bottom: var(--s16);
  }

  label {
    flex: 1 1 150px;
  }

  label:first-child {
    flex-basis: 240px;
  }
</style>
