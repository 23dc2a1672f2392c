<script lang="ts">
  import { type Account, addMember, deleteMember, type Home, type InvitedAccount, inviteMember, listAccounts, resetMember, setDisabled } from '../api/accounts'
  import { command } from '../api/command'
  import { ApiError, errorText } from '../api/http'
  import { shardStatus } from '../api/shards'
  import { clock, recentDay } from '../words/format'
  import { invitationLink } from '../logic/invitation-link'
  import { shardOrigin } from '../logic/shard-link'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import CopyValue from '../parts/CopyValue.svelte'
  import DeleteAccountDialog from '../parts/DeleteAccountDialog.svelte'
  import Requirement from '../second-factor/Requirement.svelte'
  import HomeFields from '../settings/HomeFields.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { Polled } from '../state/polled.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** The administrator adds, invites, disables, resets and deletes members. */
  const s = w.accounts
  const accounts = new Polled(listAccounts, 5000)
  const shards = new Polled(shardStatus, 15_000)
  const ownShard = $derived(accounts.latest?.find(({ role }) => role === 'administrator')?.shard)
  const isSharded = $derived(!!ownShard)
  const isElsewhere = ({ shard }: Account): boolean => isSharded && shard !== ownShard
  /** The coordinator, if this is another shard. */
  const coordinator = $derived(isSharded && shards.latest?.role === 'shard' ? shards.latest.shards.find((shard) => shard.coordinator) : undefined)
  let homeFields = $state<{ value: () => Home | undefined; clear: () => void }>()
  let invited = $state.raw<InvitedAccount | undefined>()
  let resetting = $state.raw<Account | undefined>()
  let confirming = $state(false)
  let confirmingDeletion = $state(false)
  let deleting = $state.raw<Account | undefined>()
  const draft = new FormDraft('new-member', () => ({ name: '' }))
  let problem = $state('')
  let toastText = ''
  let busy = $state(false)
  let nameInput = $state<HTMLInputElement>()

  $effect(() => accounts.poll())
  $effect(() => (isSharded ? shards.poll() : undefined))

  async function change(action: () => Promise<unknown>) {
    if (busy) return
    busy = true
    problem = ''
    toasts.withdraw(toastText)
    try {
      await action()
    } catch (e) {
      const known = e instanceof ApiError ? s.errors[e.code ?? ''] : undefined
      if (known) problem = known
      else toasts.error((toastText = errorText(e)))
    }
    busy = false
    await accounts.load()
  }

  function add(e: SubmitEvent) {
    e.preventDefault()
    void change(async () => {
      invited = await addMember(draft.values.name, homeFields?.value())
      draft.discard()
      homeFields?.clear()
    })
  }

  const invite = (account: Account, request: typeof inviteMember) => change(async () => (invited = await request(account.id)))

  const toggle = (account: Account, disabled: boolean, isUndo = false): Promise<void> => change(async () => {
    await setDisabled(account.id, disabled)
    toasts.info(disabled ? s.disabled(account.name) : s.enabled(account.name), isUndo ? undefined : { label: w.undo, run: () => void toggle(account, !disabled, true) })
  })

  const remove = (account: Account) => change(async () => {
    await deleteMember(account)
    if (invited?.account.id === account.id) invited = undefined
    toasts.info(s.deletion.begun(account.name))
  })

  function dismiss() {
    invited = undefined
    nameInput?.focus()
  }

  function describe({ role, state, shard, lastUsed, invitationExpires: expires }: Account): string {
    const place = shard && s.onShard(shard)
    if (role === 'administrator') return [s.you, place].filter(Boolean).join(' · ')
    const link = expires ? s.validUntil(recentDay(expires), clock(expires)) : state === 'invited' && s.expired
    return [s.states[state], place, lastUsed && s.used(recentDay(lastUsed)), link].filter(Boolean).join(' · ')
  }
</script>

{#snippet action(account: Account, label: string, onclick: () => unknown)}
  <button class="link" aria-label="{label}: {account.name}" {onclick}>{label}</button>
{/snippet}

<div class="page" data-idle={!!accounts.latest && (!isSharded || !!(shards.latest ?? shards.error))}>
  <h1>{w.pages.accounts}</h1>
  <p class="lead dim">{lake.session?.open ? s.open : s.lead}</p>
  <div class="columns">
    <div>
      {#if coordinator}
        <p data-testid="coordinator">{s.addOnCoordinator} <a class="link" href="{shardOrigin(coordinator.url)}/#/accounts">{coordinator.url}</a></p>
      {:else if !lake.session?.open}
        <form onsubmit={add}>
          <input class="input" aria-label={s.name} placeholder={s.name} bind:value={draft.values.name} bind:this={nameInput} autocomplete="off" required aria-invalid={!!problem} aria-describedby={problem ? 'name-error' : undefined} />
          {#if isSharded}<HomeFields required={shards.latest?.strategy?.kind === 'region'} bind:this={homeFields} />{/if}
          <button class="button primary">{s.add}</button>
        </form>
        {#if problem}<p class="wrong" id="name-error" role="alert">{problem}</p>{/if}
      {/if}
      {#key invited}
        {#if invited}
          {const link = $derived(invitationLink(invited.invitation, location, isElsewhere(invited.account)))}
          <div class="card" role="group" aria-label={s.link} tabindex="-1" {@attach (card) => card.focus()} data-testid="invitation">
            <p><b>{s.send(invited.account.name)}</b> {s.once}</p>
            <dl><CopyValue label={s.link} value={link.url} /></dl>
            {#if link.isLocal}<p class="dim">{s.onlyHere}</p>
            {:else if invited.invitation.reach === 'network' && link.url.startsWith('https:')}<p class="dim">{s.ownCertificate(command('link'))}</p>{/if}
            <p><button class="button" onclick={dismiss}>{s.done}</button></p>
          </div>
        {/if}
      {/key}
      {#if accounts.error}<p class="wrong" role="status">{w.settings.cluster.retrying(accounts.error)}</p>{/if}
      <ul class="rows">
        {#each accounts.latest ?? [] as account (account.id)}
          {const isDisabled = $derived(account.state === 'disabled')}
          <li data-testid="account">
            <p><b><bdi>{account.displayName ?? account.name}</bdi></b> {#if account.displayName}<span class="small dim">{w.accounts.signsInAs} <bdi>{account.name}</bdi></span>{/if}<br /><span class="dim">{describe(account)}</span></p>
            {#if account.state === 'deleting'}
              {#if account.problem}<p class="wrong" role="status">{s.deletion.stuck(account.problem)}</p>{/if}
            {:else if account.role === 'member' && account.state !== 'unreachable'}
              <p class="member-actions">
                {#if account.state === 'pending'}
                  {@render action(account, s.finish, () => invite(account, inviteMember))}
                {:else}
                  {#if !isDisabled}{@render action(account, s.invite, () => invite(account, inviteMember))}{/if}
                  {@render action(account, s.reset, () => ([resetting, confirming] = [account, true]))}
                  {@render action(account, isDisabled ? s.enable : s.disable, () => toggle(account, !isDisabled))}
                {/if}
                {@render action(account, s.delete, () => ([deleting, confirmingDeletion] = [{ ...account }, true]))}
              </p>
            {/if}
            {#if account.problem && account.state !== 'deleting'}<p class="wrong cause" lang="en">{account.problem}</p>{/if}
          </li>
        {:else}
          {#if !accounts.error}<li><div class="skeleton"></div></li>{/if}
        {/each}
      </ul>
      {#if accounts.latest?.length === 1 && !lake.session?.open && !coordinator}<p class="dim">{s.none}</p>{/if}
    </div>
    <aside>
      {#if lake.session && !lake.session.open}
        <h2>{s.secondFactor.title}</h2>
        <Requirement />
      {/if}
      <h2>{s.seesTitle}</h2>
      <p class="dim">{s.sees}</p>
      <h2>{s.actionsTitle}</h2>
      <p class="dim">{s.actions}</p>
    </aside>
  </div>
</div>
{#if resetting}<ConfirmDialog bind:open={confirming} title={s.resetTitle} confirm={s.reset} onconfirm={() => resetting && invite(resetting, resetMember)}>{s.resetText(resetting.name)}</ConfirmDialog>{/if}
{#key deleting}
  {#if deleting}<DeleteAccountDialog bind:open={confirmingDeletion} account={deleting} isElsewhere={isElsewhere(deleting)} onconfirm={() => deleting && remove(deleting)} />{/if}
{/key}

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
    max-width: 480px;
    margin-bottom: var(--s8);
  }

  input {
    flex: 1;
    min-width: 0;
  }

  .card {
    display: grid;
    gap: var(--s8);
    margin-top: var(--s16);
    padding: var(--s16);
    outline: 0;
    overflow-wrap: anywhere;
  }

  ul {
    margin: var(--s16) 0;
  }

  li,
  .member-actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--s8) var(--s16);
  }

  li {
    padding: var(--s12) 0;
    overflow-wrap: anywhere;
  }

  .cause {
    width: 100%;
  }

  .skeleton {
    width: 100%;
    height: 48px;
  }

  aside p {
    margin: var(--s8) 0 var(--s24);
  }
</style>
