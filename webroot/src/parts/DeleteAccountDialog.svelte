<script lang="ts">
  import { type Account, countContents } from '../api/accounts'
  import { errorText } from '../api/http'
  import { w } from '../words'
  import ConfirmDialog from './ConfirmDialog.svelte'

  interface Props {
    open: boolean
    account: Account
    /** Whether the account is on another shard. */
    isElsewhere: boolean
    onconfirm: () => void
  }
  /** Names what deleting a member removes, and asks for the member's name. */
  let { open = $bindable(), account, isElsewhere, onconfirm }: Props = $props()
  const s = w.accounts.deletion
  const plain = (name: string): string => name.trim().normalize().toLowerCase()
  const contents = $derived(countContents(account.id))
  let typed = $state('')
  const matches = $derived(plain(typed) === plain(account.name))
  const command = $derived(`./lake export --account ${/^[\p{L}\d]+$/u.test(account.name) ? account.name : account.id}`)

  function submit(e: SubmitEvent) {
    e.preventDefault()
    if (!matches) return
    open = false
    onconfirm()
  }
</script>

<ConfirmDialog bind:open title={s.title} confirm={s.confirm} disabled={!matches} {onconfirm}>
  <p>{s.removes(account.name)}</p>
  {#await contents}
    <div class="skeleton"></div>
  {:then counted}
    <ul data-testid="contents">
      {#each s.contents(counted) as line (line)}<li>{line}</li>{/each}
    </ul>
    <p class="dim">{s.stays}</p>
    <p class="dim">{account.state === 'disabled' ? s.exportDisabled : s.export} <code>{command}</code>{#if isElsewhere && account.shard}<br />{s.exportOnShard(account.shard)}{/if}</p>
    <form onsubmit={submit}>
      <label>
        {s.typeName}
        <input class="input" bind:value={typed} autocomplete="off" autocapitalize="off" spellcheck="false" {@attach (input) => input.focus()} />
      </label>
    </form>
  {:catch error}
    <p class="wrong" role="alert">{errorText(error)}</p>
  {/await}
</ConfirmDialog>

<style>
  p,
  ul {
    margin-bottom: var(--s12);
  }

  ul {
    padding-left: var(--s24);
    list-style: disc;
  }

  label {
    display: grid;
    gap: var(--s8);
  }

  .skeleton {
    height: 240px;
  }
</style>
