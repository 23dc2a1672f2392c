<script lang="ts">
  import * as api from '../api/lake'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** Brings the life of a made-up person into the lake. */
  let busy = $state(false)

  async function start() {
    busy = true
    try {
      await imports.start(api.importSample)
      await imports.load()
    } catch (e) {
      lake.report(e, () => void start())
    } finally {
      busy = false
    }
  }
</script>

<button class="button" onclick={start} disabled={busy} aria-busy={busy} data-testid="try-sample">{busy ? w.start.preparing : w.start.example}</button>
