<script lang="ts">
  import { excludeFolder, type Folder, listFolders } from '../api/backups'
  import Switch from '../parts/Switch.svelte'
  import Section from '../settings/Section.svelte'
  import { w } from '../words'
  import { Attempt } from './attempt.svelte'
  import Failure from './Failure.svelte'

  /** The folders that the lake reads in place, each of which can be left out of backups. */
  const s = w.settings.backup.folders
  const attempt = new Attempt()
  let folders = $state.raw<Folder[] | undefined>()

  void attempt.run(async () => (folders = await listFolders()))
</script>

<Section title={s.title} items={folders} none={s.none}>
  {#snippet row(folder)}
    <span><bdi>{folder.path}</bdi> <span class="dim">{s.size(folder.files, folder.bytes)}{folder.excluded ? ` · ${s.leftOut}` : ''}</span></span>
    <Switch name={s.include(folder.path)} hideName on={!folder.excluded} onswitch={(on) => attempt.run(async () => (folders = await excludeFolder(folder.path, !on)))} testid="backup-folder" />
  {/snippet}
  {#if folders?.length}<p class="inset small dim">{s.about}</p>{/if}
  <div class="inset"><Failure {attempt} /></div>
</Section>
