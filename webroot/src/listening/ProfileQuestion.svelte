<script lang="ts">
  import { w } from '../words'
  import { ProfileChoice } from './profiles.svelte'

  /** Asks once which of several Netflix profiles is the user's. */
  const choice = new ProfileChoice()
  const s = w.listening.profiles
</script>

{#if choice.current && !choice.current.chosen && choice.current.profiles.length > 1}
  <div role="group" aria-label={s.question} data-testid="profile-question">
    <p><b>{s.question}</b> <span class="dim">{s.help}</span></p>
    <p class="actions">
      {#each choice.current.profiles as { name } (name)}
        <button class="button" disabled={choice.isBusy} onclick={() => choice.choose([name], false)}>{name}</button>
      {/each}
      <button class="button" disabled={choice.isBusy} onclick={() => choice.choose([], false)}>{s.all}</button>
    </p>
  </div>
{/if}

<style>
  div {
    display: grid;
    gap: var(--s8);
    max-width: 640px;
    margin-block: var(--s16);
  }
</style>
