<script lang="ts">
  import type { CacheNode } from '../api/cache'
  import { caughtUpText, hintsText } from '../logic/cache'
  import { w } from '../words'

  /** How this process learns of what others changed. */
  let { node }: { node: CacheNode } = $props()
  const s = w.settings.cachePage
</script>

<p class="dim num" aria-label={s.node} role="group" data-testid="node">
  {s.process} <b>{node.id}</b> {hintsText(node)}, {caughtUpText(node.caughtUpMillisAgo)}. <span class={{ wrong: node.redis.status === 'away' }} title={node.redis.detail}>{s.redis[node.redis.status]}{node.redis.status === 'away' && node.redis.detail ? `: ${node.redis.detail}` : '.'}</span>
</p>

<style>
  b {
    color: var(--text);
    font-weight: 560;
  }

  .wrong {
    font: inherit;
  }
</style>
