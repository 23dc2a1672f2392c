<script lang="ts">
  import { type BackupStatus, backupStatus } from '../api/backups'
  import Trouble from '../devices/Trouble.svelte'
  import { isSetUpStep } from '../logic/health'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'
  import BackupFolders from './BackupFolders.svelte'
  import IdentityDialog, { type Guard } from './IdentityDialog.svelte'
  import LastBackup from './LastBackup.svelte'
  import RecoveryKey from './RecoveryKey.svelte'
  import SecondPlace from './SecondPlace.svelte'

  /** Settings › Backup, for the administrator. */
  const s = w.settings.backup
  const polled = new Polled(backupStatus)
  let identity: IdentityDialog

  const status = $derived(polled.latest)
  const concern = $derived(status?.concerns[0])
  const guard: Guard = (request) => identity.guard(request)
  const onchange = (changed: BackupStatus) => polled.set(changed)

  $effect(() => polled.poll())
</script>

<div class="backup sections" data-idle={!!status || !!polled.error} data-testid="backup">
  <div class="state" role="status" data-testid="backup-state">
    {#if polled.error}<Trouble>{polled.error}</Trouble>
    {:else if concern && !isSetUpStep(concern)}<Trouble><b>{s.concerns[concern].title}.</b> {s.concerns[concern].text}</Trouble>
    {:else if concern}<p>{concern === 'single' && status?.place ? s.firstPending : s.concerns[concern].text}</p>
    {:else if status}<p>{status.last?.encrypted && !status.declined ? s.safe : status.place ? s.firstPending : s.declined}</p>{/if}
  </div>
  {#if status}
    <SecondPlace {status} {guard} {onchange} />
    <RecoveryKey {status} {guard} {onchange} />
    <LastBackup {status} {onchange} />
    <BackupFolders />
  {/if}
</div>
<IdentityDialog bind:this={identity} />

<style>
  .backup {
    overflow-wrap: anywhere;
  }

  .state {
    max-width: 720px;
    padding-bottom: var(--s16);
  }

  .backup :global(.line > span > :is(.dim, .wrong)) {
    display: block;
  }

  .backup :global(.line) {
    padding-block: var(--s4);
  }

  .backup :global([aria-disabled='true']) {
    color: var(--dim);
    cursor: default;
  }

  @media (min-width: 701px) {
    .backup :global(.inset) {
      padding-inline: var(--s12);
    }
  }
</style>
