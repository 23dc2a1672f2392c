<script lang="ts">
  import type { MadeCorrection } from '../api/settings'
  import type { Mode } from '../api/types'
  import { MODES } from '../logic/story'
  import Switch from '../parts/Switch.svelte'
  import { correct, replace } from '../state/corrections.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** Turns off the travel modes that the user never uses. */
  let { corrections }: { corrections: MadeCorrection[] | undefined } = $props()

  const s = w.edit.modes
  let busy = $state(false)
  const disabling = (mode: Mode) => (corrections ?? []).filter(({ correction: c }) => c.kind === 'disable-mode' && c['mode'] === mode)

  async function turn(mode: Mode, on: boolean) {
    if (busy) return
    busy = true
    await (on ? replace(disabling(mode), [], s.turnedOn(w.modes[mode])) : correct([{ kind: 'disable-mode', mode }], s.turnedOff(w.modes[mode])))
    busy = false
  }
</script>

<Section title={s.title}>
  <p class="line dim" role="status">{busy ? s.busy : s.help}</p>
  {#if corrections}
    <div class="modes" aria-busy={busy}>
      {#each MODES.filter((mode) => mode !== 'walk') as mode (mode)}
        <Switch name={w.modes[mode]} on={!disabling(mode).length} onswitch={(on) => void turn(mode, on)} testid="mode-{mode}" />
      {/each}
    </div>
  {/if}
</Section>

<style>
  .modes {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(140px, 1fr));
    gap: 0 var(--s16);
    padding: 0 var(--s12) var(--s8);
  }

  .modes :global(button) {
    flex-direction: row-reverse;
    justify-content: flex-end;
  }

  @media (max-width: 700px) {
    .modes {
      padding-inline: 0;
    }
  }
</style>
