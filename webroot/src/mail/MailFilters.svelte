<script lang="ts">
  import * as api from '../api/people'
  import { count } from '../words/format'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import type { LabelGroup } from './labels'
  import { Loaded } from './loaded.svelte'

  /** The label, person and period of the list. They are kept in the URL; `since` and `until` are inclusive dates. */
  let { options, groups }: { options: Record<string, string>; groups: LabelGroup[] } = $props()

  const SUGGESTIONS = 8
  const listId = $props.id()
  const person = $derived(options.person ?? '')
  const isContact = $derived(!!person && !person.includes('@'))
  const labels = $derived(groups.flatMap((group) => group.labels))
  const isUnlisted = $derived(!!options.label && !labels.some(({ label }) => label === options.label))
  const contact = new Loaded({ key: () => person, load: async (signal) => (isContact ? (await api.aliases(person, signal)).name : person) })
  let typed = $derived(contact.value ?? '')
  let isUnknown = $state(false)
  const suggestions = new Loaded({ key: () => typed, load: async (signal) => (typed && typed !== contact.value ? (await api.people(typed, 'frequent', SUGGESTIONS, 0, signal)).people : []) })

  const set = (name: string, value: string) => router.update({ options: { ...options, [name]: value } })
  const setPerson = (id: string) => set('person', id)

  async function choosePerson() {
    const text = typed.trim()
    isUnknown = false
    if (text && text === contact.value) return
    if (!text || /^\S+@\S+$/.test(text)) return setPerson(text)
    const { people } = await api.people(text, 'frequent', SUGGESTIONS, 0, new AbortController().signal)
    const named = people.filter((found) => found.name.toLowerCase() === text.toLowerCase())
    const [only, ...others] = named.length ? named : people
    isUnknown = !only || others.length > 0
    if (only && !isUnknown) setPerson(only.id)
  }
</script>

<div class="filters" role="group" aria-label={w.mail.filters}>
  {#if labels.length || options.label}
    <label class={{ listed: !isUnlisted }}><span class="dim small">{w.mail.label}</span>
      <select class="input" value={options.label ?? ''} onchange={(e) => set('label', e.currentTarget.value)} data-testid="mail-label">
        <option value="">{w.mail.back}</option>
        {#each labels as { label, name, emails } (label)}<option value={label}>{name} ({count(emails)})</option>{/each}
        {#if isUnlisted}<option value={options.label}>{options.label}</option>{/if}
      </select>
    </label>
  {/if}
  <label><span class="dim small">{w.mail.person}</span>
    <input class="input" type="search" list={listId} placeholder={w.mail.personHint} autocomplete="off" aria-invalid={isUnknown} bind:value={typed} oninput={(e) => e.currentTarget.value || setPerson('')} onchange={() => choosePerson().catch((e: unknown) => lake.report(e))} data-testid="mail-person" />
    <datalist id={listId}>{#each suggestions.value ?? [] as found (found.id)}{#each found.addresses as address (address)}<option value={address}>{found.name}</option>{/each}{/each}</datalist>
  </label>
  {#each ['since', 'until'] as const as name (name)}
    <label class="day"><span class="dim small">{w.mail[name]}</span>
      <input class="input" type="date" max="9999-12-30" value={options[name] ?? ''} onchange={(e) => e.currentTarget.value.startsWith('0') || set(name, e.currentTarget.value)} data-testid="mail-{name}" />
    </label>
  {/each}
  {#if Object.values(options).some(Boolean)}<a class="button plain" href="#/mail">{w.mail.clear}</a>{/if}
</div>
<p class="wrong" role="alert">{isUnknown ? w.mail.personUnknown : ''}</p>

<style>
  .filters {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--s8);
    margin: var(--s16) 0 var(--s8);
  }

  label {
    display: grid;
    width: 240px;
  }

  .day {
    width: 168px;
  }

  /* The label list takes its place. */
  @media (min-width: 901px) {
    .listed {
      display: none;
    }
  }

  @media (max-width: 700px) {
    label,
    .day {
      flex: 1 0 40%;
      width: auto;
      min-width: 0;
    }
  }
</style>
