<script lang="ts">
  import { EditConflict, errorText } from '../api/http'
  import { forgetTileServer, setTileServer } from '../api/maps'
  import { lake } from '../state/lake.svelte'
  import { streets } from '../state/streets.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { PRESET } from '../streets/presets'
  import { w } from '../words'

  /** Turns on the public tile service with one click, and says beforehand what that reveals. */
  const s = w.settings.streets.preset
  let busy = $state(false)
  let problem = $state('')

  const undo = () => void forgetTileServer().then(() => streets.reload(), (e: unknown) => lake.report(e))

  async function use() {
    busy = true
    problem = ''
    try {
      await setTileServer(PRESET.url, PRESET.attribution, streets.all.server?.tiles ?? '')
      toasts.info(s.used(PRESET.name), { label: w.undo, run: undo })
      await streets.reload()
    } catch (e) {
      // The reload shows the other server in place of this offer.
      if (e instanceof EditConflict) await streets.reload().then(() => toasts.error(e.message))
      else problem = errorText(e)
    }
    busy = false
  }
</script>

<div data-testid="streets-preset">
  <p class="dim small">
    {s.notice(PRESET.name)}
    <a class="link" href={PRESET.terms} target="_blank" rel="noreferrer noopener">{s.terms}</a> ·
    <a class="link" href={PRESET.privacy} target="_blank" rel="noreferrer noopener">{s.privacy}</a>
  </p>
  <button class="button" disabled={busy} onclick={use}>{s.use(PRESET.name)}</button>
  {#if problem}<p class="wrong" role="alert">{problem}</p>{/if}
</div>

<style>
  div {
    display: grid;
    justify-items: start;
    gap: var(--s8);
    padding-block: var(--s8);
  }

  button {
    height: auto;
    min-height: var(--control);
    white-space: normal;
  }
</style>
