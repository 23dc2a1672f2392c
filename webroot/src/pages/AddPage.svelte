<script lang="ts">
  import FolderOpen from '@lucide/svelte/icons/folder-open'
  import { onMount } from 'svelte'
  import { type Connection, listConnections } from '../api/connections'
  import * as api from '../api/lake'
  import type { Source } from '../api/types'
  import ConnectionImports from '../imports/ConnectionImports.svelte'
  import EarlierImports from '../imports/EarlierImports.svelte'
  import Folders from '../imports/Folders.svelte'
  import Guides from '../imports/Guides.svelte'
  import HandoverCard from '../imports/HandoverCard.svelte'
  import KindChoice from '../imports/KindChoice.svelte'
  import RereadCard from '../imports/RereadCard.svelte'
  import { sourceRows } from '../logic/handover'
  import { foldReplaced } from '../logic/ledger'
  import FilePicker from '../parts/FilePicker.svelte'
  import SampleBadge from '../parts/SampleBadge.svelte'
  import Switch from '../parts/Switch.svelte'
  import { imports } from '../state/imports.svelte'
  import { kinds } from '../state/kinds.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { handover } from '../upload/handover.svelte'
  import { uploads } from '../upload/uploads.svelte'
  import { w } from '../words'

  let sources = $state.raw<Source[] | undefined>()
  let connections = $state.raw<Connection[]>([])
  $effect(() => {
    void lake.dataVersion
    listConnections().then((found) => (connections = found.connections.filter((c) => c.imports)), (e: unknown) => lake.report(e))
    api.sources().then((s) => (sources = s), (e: unknown) => lake.report(e))
  })

  const here = $derived(sourceRows(sources ?? [], lake.summary?.counts ?? {}))
  const hasCard = $derived(handover.phase !== 'none' || uploads.interrupted.length > 0)
  const earlier = $derived(foldReplaced(imports.finished.flatMap((entry) => entry.ledger ?? [])).filter((f) => !handover.ledgers.some((l) => l.id === f.ledger.id)))

  $effect(() => {
    kinds.load().catch((e: unknown) => lake.report(e))
  })

  onMount(() => () => {
    if (!handover.isActive) imports.seen()
  })
</script>

<div class="page" data-idle={imports.loaded && !!sources}>
  <h1 class="large"><b>{w.add.title}</b></h1>
  <p class="lead dim">{w.add.private}</p>
  <div class="columns">
    <div>
      {#if hasCard}
        <HandoverCard />
      {:else}
        <section class="drop" aria-label={w.add.title}>
          <FolderOpen size={32} strokeWidth={1.75} aria-hidden="true" />
          <h2>{w.add.drop}</h2>
          <p class="dim">{w.add.dropText}</p>
          <FilePicker />
        </section>
      {/if}
      {#if !handover.isActive || handover.phase === 'sending'}<KindChoice />{/if}
      {#if imports.samples.length && !handover.isActive}<div class="sample"><SampleBadge /></div>{/if}
      <RereadCard />
      {#if here.length}
        <h2>{w.add.here}</h2>
        <table class="facts here">
          <tbody>{#each here as s, i (i)}<tr><th scope="row">{s.name}</th><td class="dim">{s.years}</td><td>{s.text}</td></tr>{/each}</tbody>
        </table>
        <p><a class="link" href="#/sources">{w.coverage.link}</a></p>
      {/if}
      {#if earlier.length}
        <h2>{w.add.earlier}</h2>
        <EarlierImports list={earlier} selected={router.route.id} />
      {/if}
      {#if connections.length}<h2>{w.connections.fetched}</h2>{/if}
      {#each connections as connection (connection.id)}<ConnectionImports {connection} isSelected={router.route.id === connection.id} />{/each}
      <Folders />
      {#if imports.loaded}
        <div class="copies">
          <Switch name={w.add.copies} on={uploads.keep ?? imports.originals.keep} onswitch={(on) => (uploads.keep = on)} describedby="copies" />
          <p class="dim" id="copies">{w.add.copiesText} {#if imports.originals.files}<span data-testid="originals">{w.add.copiesKept(imports.originals.files, imports.originals.bytes)}</span>{/if}</p>
        </div>
      {/if}
    </div>
    <aside>
      <p class="phone"><b>{w.live.fromNowOn}</b> <span class="dim">{w.live.fromNowOnText}</span> <a class="link" href="#/devices">{w.live.connect.title}</a></p>
      <p class="phone"><b>{w.connections.title}</b> <span class="dim">{w.connections.invitation}</span> <a class="link" href="#/settings/connections">{w.connections.add}</a></p>
      <Guides />
    </aside>
  </div>
</div>

<style>
  .drop {
    display: grid;
    align-content: center;
    justify-items: center;
    gap: var(--s4);
    height: 296px;
    padding: 0 var(--s24);
    border: 1.5px dashed var(--edge);
    border-radius: var(--r);
    text-align: center;
  }

  .drop h2 {
    margin: var(--s8) 0 0;
    font: 620 var(--t20);
  }

  .drop :global(.button) {
    margin-top: var(--s16);
  }

  .phone {
    display: grid;
    justify-items: start;
    gap: var(--s4);
    margin-bottom: var(--s24);
  }

  .sample {
    margin-top: var(--s16);
  }

  h2 {
    margin: 32px 0 var(--s4);
  }

  .here th {
    width: 34.7%;
  }

  .copies {
    margin-top: 32px;
  }

  @media (max-width: 700px) {
    .drop {
      height: auto;
      padding-block: var(--s16);
    }

    .here td.dim {
      display: none;
    }

    .here th {
      width: auto;
    }
  }
</style>
