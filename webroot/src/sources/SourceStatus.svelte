<script lang="ts">
  import type { CoveredSource } from '../api/coverage'
  import { w } from '../words'
  import { date } from '../words/format'

  /** The one date that says how old a source is. */
  let { source }: { source: CoveredSource } = $props()

  const s = w.coverage
  const text = $derived.by(() => {
    if (source.supply === 'connection' && source.refreshed) return s.synced(date(source.refreshed))
    if (source.state === 'due' && source.due) return s.wasDue(date(source.due))
    return source.coverage.last ? s.last(date(source.coverage.last)) : s.undated
  })
</script>

<span class="dim small">{text}</span>
