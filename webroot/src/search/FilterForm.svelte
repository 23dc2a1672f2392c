<script lang="ts">
  import { dayOf, isoOf } from '../words/format'
  import { plain } from '../logic/search'
  import { placeLabel } from '../logic/search-query'
  import { withOptions } from '../logic/search-route'
  import { kindTitle } from '../logic/search-rows'
  import { country } from '../logic/titles'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** Sets the filters by kind, time, person and place without the query syntax. */
  let { people, personName, onclose }: { people: string[]; personName: string; onclose: () => void } = $props()

  const s = w.search.form
  const id = $props.id()
  const given = router.route.search ?? {}
  let kind = $state(given.kind ?? '')
  let from = $state(given.from ?? '')
  let last = $state(given.to ? isoOf(dayOf(given.to) - 1) : '')
  /** A person's ID is shown as their name, and stays unless the name is changed. */
  let person = $derived(given.person ? personName : '')
  let place = $state(placeLabel(given.place ?? ''))

  const kinds = $derived.by(() => {
    const stored = Object.entries(lake.summary?.features ?? {}).flatMap(([name, n]) => (n && w.search.kinds[name] ? [name] : []))
    const all = new Set([...stored, 'note', ...(stored.includes('watch') ? ['listening', 'films'] : []), ...(lake.life ? ['place', 'trip'] : []), ...(given.kind ? [given.kind] : [])])
    return [...all].sort((a, b) => kindTitle(a).localeCompare(kindTitle(b)))
  })
  const countries = $derived(lake.history?.overview.countries.map((c) => c.code) ?? [])
  const areas = $derived([...new Set([...countries.map(country), ...(places.all ?? []).map((p) => p.town)])].filter(Boolean))
  const isReversed = $derived(!!from && !!last && from > last)

  function apply(e: SubmitEvent) {
    e.preventDefault()
    if (isReversed) return
    const code = countries.find((c) => plain(country(c)) === plain(place.trim()))
    router.navigate(withOptions(router.route, { kind, from, to: last && isoOf(dayOf(last) + 1), person: (person === personName && given.person) || person.trim(), place: code ?? place.trim() }))
    onclose()
  }
</script>

<form class="card" aria-label={w.search.filters} onsubmit={apply} data-testid="filter-form">
  <label>{w.search.filterTypes.kind}
    <select class="input" bind:value={kind}>
      <option value="">{s.allKinds}</option>
      {#each kinds as name (name)}<option value={name}>{kindTitle(name)}</option>{/each}
    </select>
  </label>
  <label>{s.from}<input class="input" type="date" max="9998-12-31" bind:value={from} /></label>
  <label>{s.to}<input class="input" type="date" max="9998-12-31" bind:value={last} aria-invalid={isReversed} /></label>
  <label>{w.search.filterTypes.person}<input class="input" list="{id}-people" placeholder={s.person} autocomplete="off" bind:value={person} /></label>
  <label>{s.placeHint}<input class="input" list="{id}-areas" placeholder={s.place} autocomplete="off" bind:value={place} /></label>
  <datalist id="{id}-people">{#each people as name (name)}<option value={name}></option>{/each}</datalist>
  <datalist id="{id}-areas">{#each areas as name (name)}<option value={name}></option>{/each}</datalist>
  {#if isReversed}<p class="wrong" role="alert">{s.wrongOrder}</p>{/if}
  <p class="actions">
    <button class="button primary">{s.apply}</button>
    <button type="button" class="button" onclick={onclose}>{w.cancel}</button>
  </p>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
    gap: var(--s12);
    margin-top: var(--s12);
    padding: var(--s16);
  }

  label {
    display: grid;
    gap: var(--s4);
  }

  input::placeholder {
    color: var(--dim);
  }

  p {
    grid-column: 1 / -1;
    margin: 0;
  }
</style>
