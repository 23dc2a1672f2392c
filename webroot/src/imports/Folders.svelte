<script lang="ts">
  import * as api from '../api/lake'
  import type { WatchedFolder } from '../api/types'
  import { recentDay } from '../words/format'
  import { kindNames } from '../logic/kinds'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** The folders whose new files the lake imports by itself, with what happened to the latest of them. */
  const FILES = 3
  let folders = $state.raw<WatchedFolder[]>([])
  let busy = $state(false)

  $effect(() => {
    void imports.list.length
    api.folders().then((f) => (folders = f), (e: unknown) => lake.report(e))
  })

  async function leave(path: string) {
    busy = true
    try {
      folders = await api.leaveFolder(path)
      toasts.info(w.add.folderLeft)
    } catch (e) {
      lake.report(e)
    }
    busy = false
  }
</script>

{#if folders.length}
  <h2>{w.add.folders}</h2>
  <ul class="rows" data-testid="folders">
    {#each folders as f (f.path)}
      <li>
        <p><b>{f.path}</b> <button class="link" disabled={busy} aria-label="{w.add.leaveFolder}: {f.path}" onclick={() => leave(f.path)}>{w.add.leaveFolder}</button></p>
        {#if f.without.length}<p class="dim">{w.add.kindsWithout(kindNames(f.without))}</p>{/if}
        {#if !f.keep}<p class="dim">{w.importFindings.noCopies}</p>{/if}
        {#each f.files.slice(0, FILES) as file (file.path)}
          <p class="dim">{w.add.folderFile[file.state](file.path)} <span class="num">{recentDay(Date.parse(file.at))}</span></p>
        {:else}<p class="dim">{w.add.foldersText}</p>{/each}
      </li>
    {/each}
  </ul>
{/if}

<style>
  h2 {
    margin: 32px 0 var(--s4);
  }

  li {
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  p:first-child {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s16);
  }

  .link {
    flex: none;
  }
</style>
