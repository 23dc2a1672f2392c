<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { untrack } from 'svelte'
  import { command } from '../api/command'
  import type { App, Issued, LiveDevice } from '../api/devices'
  import { appName, findSubject, freeName, isPhoneApp } from '../logic/live'
  import Rich from '../parts/Rich.svelte'
  import { devices } from '../state/devices.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import Apps from './Apps.svelte'
  import KeyForm from './KeyForm.svelte'
  import Setup from './Setup.svelte'
  import Trouble from './Trouble.svelte'
  import Whereabouts from './Whereabouts.svelte'

  /** Connects a device in four steps: app, code, waiting, there you are. `again`: one that is known and gets a new key. */
  let { again, onclose }: { again?: LiveDevice; onclose?: () => void } = $props()
  const s = w.live.connect
  let app = $state<App | undefined>()
  const draft = new FormDraft(`device-key:${untrack(() => again?.id ?? '')}`, () => ({ app: again?.app, name: app ? freeName(app, devices.all?.map((d) => d.name) ?? []) : '', own: true, days: 0 }))
  app = draft.values.app
  let issued = $state.raw<Issued | undefined>()
  let typing = $state(false)

  const subject = $derived(app && findSubject(app))
  const device = $derived(devices.find(issued?.device.id))
  /** The device once it has been heard, or one that sends through it. */
  const heard = $derived.by(() => {
    const before = issued?.device
    if (!before || !device) return undefined
    const hasNews = device.position?.time !== before.position?.time || device.counts.read - device.counts.rejected > before.counts.read - before.counts.rejected
    // A test message, or the track that is playing, has no record to store.
    const hasGreeted = !!subject && device.lastMessage !== before.lastMessage && device.counts.rejected === before.counts.rejected
    return hasNews || hasGreeted ? device : devices.all?.find((d) => d.gateway === before.id && Date.parse(d.lastMessage ?? '') > issuedAt)
  })
  let issuedAt = 0
  const isHeard = $derived(!!heard)
  let showsCode = $derived(!!issued && !isHeard)
  const step = $derived(!issued ? 1 : showsCode ? 2 : isHeard ? 4 : 3)
  const isUnread = $derived(!!device && !!issued && device.counts.rejected > issued.device.counts.rejected)
  const title = $derived([again ? w.live.newKey : app && appName(app), typing ? s.typeTitle : s.scanTitle, subject ? s.waitingForData : s.waiting, heard?.own && heard.position ? s.thereYouAre : s.connected][step - 1])

  function onissued(made: Issued) {
    issuedAt = Date.now()
    typing = !made.setup.ways[0]?.code
    issued = made
    draft.discard()
  }

  function close() {
    draft.discard()
    app = issued = undefined
    onclose?.()
  }

  function arrive(heading: HTMLElement) {
    heading.focus({ preventScroll: true })
    heading.closest('section')?.scrollIntoView({ block: 'nearest' })
  }
</script>

{#if !app}
  <section class="apps">
    <h2>{s.title}</h2>
    <p class="dim">{s.choose}</p>
    <Apps onchoose={(chosen) => (app = draft.values.app = chosen)} />
  </section>
{:else}
  <section class="card" data-testid="connect">
    <header>
      <div><p class="dim num">{s.step(step)}</p>{#key step}<h2 tabindex="-1" {@attach arrive}>{title}</h2>{/key}</div>
      <button class="button plain icon tool" aria-label={w.close} onclick={close}><X size={20} strokeWidth={1.75} /></button>
    </header>
    {#if devices.address?.reach === 'machine' && !heard && app !== 'api'}<Trouble><Rich text={s.onlyHere(!!lake.session?.open, command('up'))} /></Trouble>{/if}
    {#if !issued}
      <KeyForm {app} {draft} id={again?.id} {onissued} oncancel={close} />
    {:else if showsCode}
      <Setup {issued} bind:typing />
      <p><button class="button primary" onclick={() => (showsCode = false)}>{s.next}</button></p>
    {:else}
      {#if heard?.position}
        <Whereabouts device={heard} position={heard.position} />
      {:else if heard}
        <p class="dim">{subject ? w.live.subjects[subject].connected : s.noPosition}</p>
      {:else}
        <svg width="160" height="160" viewBox="-80 -80 160 160" fill="none" stroke="currentColor" aria-hidden="true">
          <circle r="6" fill="currentColor" />
          {#each [24, 46, 70] as r, i (r)}<circle {r} stroke-width={2 - i / 2} opacity={0.5 / 2 ** i} />{/each}
        </svg>
        <p class="dim">{subject ? w.live.subjects[subject].start : isPhoneApp(app) ? s.start : s.sendOne} {issued.setup.reach === 'machine' ? '' : s.nothing[issued.setup.reach](issued.setup.url)}</p>
      {/if}
      <p>
        {#if heard?.own && heard.position}<a class="button primary" href="#/life">{s.seeIt}</a>
        {:else if heard}<button class="button primary" onclick={close}>{s.done}</button>
        {:else if app === 'webhook' && !again}<a class="button primary" href={href('devices', issued.device.id)}>{s.explain}</a>{/if}
        <button class={['button', { plain: heard }]} onclick={() => (showsCode = true)}>{s.back}</button>
      </p>
    {/if}
    {#if isUnread && !heard}<Trouble>{s.unread} {#if !again}<a class="link" href={href('devices', device?.id)}>{s.seeWhy}</a>{/if}</Trouble>{/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s12);
    padding: var(--s16);
    overflow-wrap: break-word;
    scroll-margin: var(--s16);
  }

  .apps {
    gap: var(--s8);
    padding: var(--s12) 0 0;
  }

  header {
    display: flex;
    justify-content: space-between;
  }

  header button {
    margin: calc(-1 * var(--s8));
  }

  h2 {
    outline: 0;
  }

  svg {
    margin: var(--s24) auto;
  }
</style>
