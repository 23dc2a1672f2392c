<script lang="ts">
  import { untrack } from 'svelte'
  import type { Correction } from '../api/types'
  import EditDialog from '../edit/EditDialog.svelte'
  import PlaceField, { type Chosen, coordinates } from '../edit/PlaceField.svelte'
  import { dismissHome, findHomes, type HomePeriod, type Period } from '../logic/homes'
  import { FormDraft } from '../state/form-draft.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'
  import { dayOf, dayRange, longDay } from '../words/format'

  /** Sets a home, or changes the given one. */
  let { home: given, homes: shown, onclose }: { home: HomePeriod | undefined; homes: HomePeriod[]; onclose: () => void } = $props()
  const s = w.lifeEdits
  const [home, homes] = untrack(() => [given, shown] as const)
  const nameHome = ({ lon, lat }: HomePeriod) => places.all?.find((place) => place.lon === lon && place.lat === lat)?.name ?? coordinates([lon, lat]).name
  const chosen: Chosen | undefined = home && coordinates([home.lon, home.lat])
  const draft = new FormDraft(`home:${home?.first_day ?? ''}`, () => ({ text: home ? nameHome(home) : '', chosen, first: home?.first_day ?? '', last: home?.last_day ?? '', homes }), {
    context: ['homes'],
    read: (current): object => ({ homes: mergeHomes(current as Period & { homes: HomePeriod[] }) }),
  })
  const form = draft.values

  const days = $derived({ first_day: form.first, last_day: form.last })
  const affected = (all: HomePeriod[]) => all.filter((one) => [home ?? days, days].some((period) => findHomes([one], period).length))
  /** After a conflict, the home to replace is the one that was saved elsewhere. */
  const replaced = $derived(home && findHomes(form.homes, home).find(({ lon, lat }) => lon === home.lon && lat === home.lat))
  const corrections = $derived<Correction[]>(
    form.chosen ? [...(replaced ? [dismissHome(replaced, form.homes)] : []), { kind: 'set-home', lon: form.chosen.at[0], lat: form.chosen.at[1], first_day: form.first, ...(form.last && { last_day: form.last }), seen: { homes: findHomes(form.homes, days) } }] : [],
  )

  /** A conflict lists only the homes in the days of one correction. */
  function mergeHomes(saved: Period & { homes: HomePeriod[] }): HomePeriod[] {
    const others = form.homes.filter((one) => !findHomes([one], saved).length && !findHomes(saved.homes, one).length)
    return [...others, ...saved.homes].sort((a, b) => a.first_day.localeCompare(b.first_day))
  }

  const formatHome = (name: string, first: string, last: string) => `${name}, ${last ? dayRange(dayOf(first), dayOf(last)) : s.since(longDay(dayOf(first)))}`
  const describe = (values: typeof form, isSaved: boolean) =>
    isSaved ? affected(values.homes).map((one) => formatHome(nameHome(one), one.first_day, one.last_day)).join('\n') : values.first && formatHome(values.text, values.first, values.last)
</script>

<EditDialog title={s.setHome} hint={s.homeHint} {draft} {corrections} {describe} done={s.homeSaved} {onclose}>
  <PlaceField label={s.place} placeholder="" help={s.placeHint} bind:text={form.text} bind:value={form.chosen} active onfocus={() => undefined} testid="home-place" />
  <label><span class="small dim">{s.first}</span><input class="input" type="date" min="1900-01-01" max="2100-12-31" required bind:value={form.first} /></label>
  <label><span class="small dim">{s.last}</span><input class="input" type="date" min={form.first} max="2100-12-31" bind:value={form.last} /></label>
</EditDialog>
