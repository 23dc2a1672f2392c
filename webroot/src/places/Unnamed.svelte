<script lang="ts">
  import MapPin from '@lucide/svelte/icons/map-pin'
  import * as api from '../api/lake'
  import type { Correction, Place } from '../api/types'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { correct, saveCorrections } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import NameSuggestions from './NameSuggestions.svelte'
  import type { PlaceName } from './place-name'

  /** Places that nobody has named, so that one can name them in one go. `onpoint`: the place that is being named. */
  let { onpoint }: { onpoint: (place: Place) => void } = $props()

  let unnamed = $state.raw<Place[]>([])
  let current = $state('')
  const draft = new FormDraft<Record<string, string>>('unnamed-places', () => Object.fromEntries(unnamed.map(({ id }) => [id, ''])), {
    read: ({ lon, lat, name }): Record<string, string> => ({ [unnamed.find((p) => p.lon === lon && p.lat === lat)?.id ?? '']: String(name) }),
  })
  const names = draft.values

  $effect(() => {
    void lake.dataVersion
    api.unnamed().then(addEdited).then((all) => (unnamed = all), (e: unknown) => lake.report(e))
  })

  /** A place that was named elsewhere stays while it has a name here, so that saving shows the conflict. */
  async function addEdited(found: Place[]): Promise<Place[]> {
    const missing = draft.changedFields.filter((id) => !found.some((p) => p.id === id))
    const results = await Promise.allSettled(missing.map(async (id) => unnamed.find((p) => p.id === id) ?? { ...(await api.place(id)).place, id }))
    return [...found, ...results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))]
  }

  const namePlace = ({ id, lon, lat }: Place, named: Partial<PlaceName>): Correction => ({ kind: 'name-place', lon, lat, ...named, seen: { name: draft.seen[id] } })

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const named = unnamed.filter(({ id }) => draft.hasChanged(id) && names[id]?.trim())
    const list = () => named.filter(({ id }) => draft.hasChanged(id)).map((p) => namePlace(p, { name: names[p.id]?.trim() ?? '' }))
    if (await saveCorrections(draft, list, w.places.named(named.length))) unnamed = unnamed.filter(({ id }) => !named.some((p) => p.id === id))
  }

  async function takeSuggestion(place: Place, chosen: PlaceName) {
    names[place.id] = ''
    if (await correct([namePlace(place, chosen)], w.place.renamed(chosen.name))) current = ''
  }
</script>

{#if unnamed.length}
  <section class="card">
    <p class="note"><MapPin size={20} strokeWidth={1.75} aria-hidden="true" /><span>{w.places.unnamed(unnamed.length)}{#if !draft.isOpen}<br /><button class="link" onclick={() => draft.open()}>{w.places.name}</button>{/if}</span></p>
    {#if draft.isOpen}
      <form onsubmit={save}>
        {#each unnamed as p (p.id)}
          <label><span>{p.name} <span class="dim">{p.street && p.name.startsWith(p.street) ? `${p.town}, ` : ''}{w.places.visits(p.visits)}</span></span><input class="input" bind:value={names[p.id]} maxlength="200" aria-label={w.places.nameLabel} onfocus={() => { current = p.id; onpoint(p) }} /></label>
          {#if current === p.id}<NameSuggestions place={p} onchoose={(chosen) => takeSuggestion(p, chosen)} />{/if}
        {/each}
        <SaveStatus {draft} />
        <div class="actions"><button class="button primary">{w.save}</button><button type="button" class="button plain" onclick={() => draft.discard()}>{w.cancel}</button></div>
      </form>
    {/if}
  </section>
{/if}

<style>
  section {
    margin-top: var(--s12);
    padding: var(--s12) var(--s16);
  }

  label {
    display: grid;
    gap: var(--s4);
    margin-top: var(--s12);
  }
</style>
