<script lang="ts">
  import { ProfileChoice } from '../listening/profiles.svelte'
  import Switch from '../parts/Switch.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** Chooses which Netflix plays count as the user's own activity. */
  const choice = new ProfileChoice()
  const s = w.listening.profiles
  const profiles = $derived(choice.current?.profiles ?? [])
  const own = $derived(profiles.filter(({ shown }) => shown).map(({ name }) => name))
  const previews = $derived(choice.current?.previews ?? false)

  function save(names: string[], hasPreviews: boolean) {
    if (names.length) void choice.choose(names.length === profiles.length ? [] : names, hasPreviews)
    else toasts.info(s.needsOne)
  }
</script>

{#if profiles.length}
  <Section title={s.title}>
    <p class="line dim">{s.help}</p>
    <div aria-busy={choice.isBusy}>
      {#each profiles as { name, plays, shown } (name)}
        <Switch name="{name} ({w.listening.plays(plays)})" on={shown} onswitch={(on) => save(on ? [...own, name] : own.filter((other) => other !== name), previews)} testid="own-profile" />
      {/each}
      <Switch name={s.previews} on={previews} onswitch={(on) => save(own, on)} testid="show-previews" />
    </div>
  </Section>
{/if}

<style>
  div {
    display: grid;
    padding: 0 var(--s12) var(--s8);
  }

  @media (max-width: 700px) {
    div {
      padding-inline: 0;
    }
  }
</style>
