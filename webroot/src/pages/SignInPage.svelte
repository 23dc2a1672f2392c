<script lang="ts">
  import Lock from '@lucide/svelte/icons/lock'
  import User from '@lucide/svelte/icons/user'
  import { command } from '../api/command'
  import { ApiError, errorText, generations } from '../api/http'
  import * as api from '../api/lake'
  import { arePasswordsInUse, signInWithPassword } from '../api/password'
  import { hereOn, today } from '../words/format'
  import { Life } from '../logic/life'
  import { yearsLayout } from '../logic/ribbon'
  import OidcSignIn from '../oidc/OidcSignIn.svelte'
  import Rich from '../parts/Rich.svelte'
  import Ribbon from '../parts/Ribbon.svelte'
  import { describePasswordError } from '../password/errors'
  import CodeField from '../second-factor/CodeField.svelte'
  import { findCodeError, isCodeNeeded } from '../second-factor/errors'
  import { invitation } from '../state/invitation.svelte'
  import { lake } from '../state/lake.svelte'
  import { relocation } from '../state/relocation.svelte'
  import { w } from '../words'

  /** Nothing of the life shows before the token is right: the ribbon is there, but empty. Then its colours arrive. */
  const s = w.settings.signIn
  const p = w.accounts.password
  const ROWS = 11
  const ROW = 24
  /** How long the colours are seen before the life opens, in milliseconds. */
  const ARRIVAL = 900
  const movedTo = relocation.formerAccountHome

  /** Undefined until it is known whether this lake has passwords. */
  let method = $state<'token' | 'password' | undefined>(invitation.needsToken ? 'token' : undefined)
  let token = $state('')
  let name = $state('')
  let password = $state('')
  /** Undefined until the lake has asked for the code of a second factor. */
  let code = $state<string | undefined>()
  let error = $state(lake.refusal === 'account-disabled' ? w.accounts.isDisabled : '')
  let busy = $state(false)
  let width = $state(0)
  let life = $state.raw<Life | undefined>()
  const layout = $derived(life && { ...yearsLayout(life, width, ROWS * ROW), left: 0, top: 0 })

  void arePasswordsInUse().then((inUse) => (method ??= inUse ? 'password' : 'token'))

  const focus = (input: HTMLElement) => input.focus()

  function switchMethod() {
    method = method === 'token' ? 'password' : 'token'
    error = ''
  }

  function describeRefusal(failure: unknown): string {
    if (method === 'password') return describePasswordError(failure)
    if (!(failure instanceof ApiError && failure.status === 401)) return errorText(failure)
    return failure.code === 'account-disabled' ? w.accounts.isDisabled : s.wrong
  }

  function leaveCode() {
    code = undefined
    error = password = ''
  }

  async function submit(e: SubmitEvent) {
    e.preventDefault()
    busy = true
    error = ''
    try {
      if (method === 'password') {
        await signInWithPassword(name, password, code)
        invitation.needsToken = false
        generations.reset()
      } else if (!(await invitation.signIn(token.trim(), '', code))) return
      await showColours()
      lake.status = 'connecting'
      lake.linkRefused = false
      await lake.connect()
    } catch (failure) {
      if (isCodeNeeded(failure)) code = ''
      else error = findCodeError(failure) ?? describeRefusal(failure)
    } finally {
      busy = false
    }
  }

  async function showColours() {
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return
    const overview = await api.life(hereOn(today()).zone).catch(() => null)
    if (!overview?.bounds) return
    life = new Life(overview)
    await new Promise((done) => setTimeout(done, ARRIVAL))
    lake.life = lake.history = life
  }
</script>

<main id="main" data-idle={!!method}>
  <div>
    <h1 class="large">{#each lake.linkRefused ? s.used : s.title as line (line)}<span><Rich text={line} /></span>{' '}{/each}</h1>
    {#if invitation.needsToken}<p class="lead redirected" id="redirected">{w.accounts.redirected}</p>{/if}
    {#if movedTo && !invitation.needsToken}
      <p class="lead redirected" data-testid="moved">{w.shards.account.moved(new URL(movedTo).host)} <a class="link" href="{movedTo}/{location.hash}">{w.shards.account.go}</a></p>
    {/if}
    {#if code !== undefined}
      <form class="stacked" method="post" onsubmit={submit}>
        <CodeField bind:value={code} takesFocus />
        <button class="button primary" disabled={busy}>{busy ? s.opening : s.open}</button>
      </form>
    {:else if method === 'password'}
      <form class="stacked" method="post" onsubmit={submit}>
        <label class="field">
          <User size={18} strokeWidth={1.75} aria-hidden="true" />
          <input name="username" aria-label={w.accounts.name} placeholder={w.accounts.name} bind:value={name} autocomplete="username" autocapitalize="none" spellcheck="false" required {@attach focus} />
        </label>
        <label class="field">
          <Lock size={18} strokeWidth={1.75} aria-hidden="true" />
          <input type="password" name="password" aria-label={p.title} placeholder={p.title} bind:value={password} autocomplete="current-password" required aria-describedby={error ? 'token-error' : undefined} aria-invalid={!!error} />
        </label>
        <button class="button primary" disabled={busy}>{busy ? s.opening : s.open}</button>
      </form>
    {:else if method}
      <form method="post" onsubmit={submit}>
        <label class="field">
          <Lock size={18} strokeWidth={1.75} aria-hidden="true" />
          <input type="password" aria-label={s.token} placeholder={s.token} bind:value={token} autocomplete="current-password" required aria-describedby={error ? 'token-error' : invitation.needsToken ? 'redirected' : undefined} aria-invalid={!!error} {@attach focus} />
        </label>
        <button class="button primary" disabled={busy}>{busy ? s.opening : s.open}</button>
      </form>
    {/if}
    {#if error}<p class="wrong" id="token-error" role="alert">{error}</p>{/if}
    {#if code !== undefined}
      <p class="help"><button class="link" onclick={leaveCode}>{w.cancel}</button></p>
      <p class="dim help"><Rich text={w.accounts.secondFactor.help(command('second-factor reset'))} /></p>
    {:else}<OidcSignIn />{/if}
    {#if method && code === undefined}
      <p class="help"><button class="link" onclick={switchMethod}>{method === 'token' ? p.usePassword : p.useToken}</button></p>
      <p class="dim help">{lake.linkRefused ? `${s.usedText} ` : ''}<Rich text={method === 'token' ? s.help(command('link')) : p.help(command('link'))} /></p>
      {#if method === 'token'}<p class="dim help">{w.accounts.signInHelp}</p>{/if}
    {/if}
  </div>
  <div class="ribbon" bind:clientWidth={width} aria-hidden="true">
    <svg {width} height={ROWS * ROW}>
      <g class={{ gone: life }}>{#each { length: ROWS }, k}<rect y={k * ROW + 5} width={k === ROWS - 1 ? width * 0.96 : width} height="14" />{/each}</g>
      {#if life && layout}<g class="colours"><Ribbon {life} from={life.first} to={life.last} {layout} /></g>{/if}
    </svg>
  </div>
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    gap: var(--s40);
    height: 100%;
    padding: var(--s64) var(--margin) var(--s40);
    overflow: auto;
  }

  h1 span {
    display: block;
  }

  .redirected {
    max-width: 560px;
    margin-top: var(--s16);
  }

  form {
    display: flex;
    gap: var(--s8);
    margin: var(--s24) 0 var(--s16);
  }

  .field {
    width: 296px;
  }

  .stacked {
    display: grid;
    max-width: 360px;
  }

  .stacked .field {
    width: auto;
  }

  .wrong {
    max-width: 560px;
    margin-bottom: var(--s8);
    font: var(--t16);
  }

  .help {
    margin-bottom: var(--s8);
    max-width: 560px;
    text-wrap: pretty;
  }

  .ribbon {
    flex: none;
    overflow: hidden;
  }

  svg {
    display: block;
  }

  rect {
    fill: var(--press);
  }

  g {
    transition: opacity 400ms;
  }

  .gone {
    opacity: 0;
  }

  .colours {
    animation: arrive 600ms cubic-bezier(0.2, 0.7, 0.2, 1);
  }

  @keyframes arrive {
    from {
      clip-path: inset(0 100% 0 0);
    }

    to {
      clip-path: inset(0);
    }
  }

  @media (max-width: 700px) {
    .field {
      flex: 1;
      width: auto;
      min-width: 0;
    }
  }
</style>
