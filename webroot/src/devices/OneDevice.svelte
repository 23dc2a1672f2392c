<script lang="ts">
  import * as api from '../api/devices'
  import { count, percentText, spanText } from '../words/format'
  import { ago, appName, findSubject, troubleOf, when } from '../logic/live'
  import Choice from '../parts/Choice.svelte'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import Switch from '../parts/Switch.svelte'
  import Section from '../settings/Section.svelte'
  import ShareButton from '../sharing/ShareButton.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { href, router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import Connect from './Connect.svelte'
  import Journals from './Journals.svelte'
  import MappingForm from './MappingForm.svelte'
  import OtherShardNotice from './OtherShardNotice.svelte'
  import TextSetting from './TextSetting.svelte'
  import Trouble from './Trouble.svelte'
  import Whereabouts from './Whereabouts.svelte'

  /** All about one device: what can be set, its key, what it sent, and the way to forget it. */
  let { device: d }: { device: api.LiveDevice } = $props()
  const s = w.live
  const UNITS = (['m/s', 'km/h', 'mph', 'kn'] as const).map((unit) => [unit, unit] as const)
  let connecting = $state(false)
  let revoking = $state(false)
  let removing = $state(false)
  let forgets = $state(false)

  const subject = $derived(findSubject(d.app))
  const trouble = $derived(troubleOf(d, devices.now))
  const gateway = $derived(devices.find(d.gateway))
  const behind = $derived(devices.all?.filter((other) => other.gateway === d.id).map((other) => other.name) ?? [])

  /** Whether it succeeded. */
  const run = (work: () => Promise<unknown>): Promise<boolean> => devices.after(work).then(() => true, (e: unknown) => (lake.report(e), false))

  function save(what: api.Change) {
    const { id } = d
    return devices.after(() => api.change(id, what))
  }

  function change(what: api.Change) {
    const { id } = d
    return run(() => api.change(id, what))
  }

  function remove({ id, name }: api.LiveDevice, forget: boolean) {
    void run(async () => {
      const { removed } = await api.remove(id, forget)
      if (router.route.id === id) router.update({ id: undefined })
      toasts.info(forget ? s.forgotten(removed) : s.removed(name))
    })
  }
</script>

{#snippet flag(member: 'friends' | 'forwards')}
  {const [name, text] = $derived(s[member])}
  <div class="line"><span>{name} <span class="dim">{text}</span></span><Switch {name} hideName on={d[member]} onswitch={(on) => change({ [member]: on })} /></div>
{/snippet}

<h1 class="large"><b>{d.name}</b></h1>
<p class="lead dim">{d.lastMessage ? s.lastMessage(ago(d.lastMessage, devices.now), subject ? '' : (d.position?.town ?? '')) : behind.length ? s.sendsFor(w.list(behind)) : s.noMessage}</p>
{#if d.own && subject}<div class="actions"><a class="button" href={subject === 'health' ? href('vitals') : href('browse', 'music')}>{s.subjects[subject].view}</a></div>
{:else if d.own}<div class="actions"><ShareButton subject={{ live: true, device: d.id }} label={w.sharing.share.live} /></div>{/if}
{#if d.otherShard}<div class="actions"><OtherShardNotice shard={d.otherShard} /></div>{/if}
{#if trouble}<div class="actions"><Trouble>{trouble}</Trouble></div>{/if}
<div class="columns">
  <div class="sections">
    <Section title={s.device}>
      <TextSetting name={s.name} draftName="device-name:{d.id}" text={d.name} value={d.name} action={s.rename} most={60} onsave={(name, seen) => save({ name, seen: { name: seen } })} />
      {#if subject !== 'music'}
        <div class="line">
          <span>{s.whose} <span class="dim">{d.own ? s.yourLife : s.notYourLife}</span></span>
          <Choice label={s.whose} options={[[true, s.you], [false, s.someoneElse]]} value={d.own} onchoose={(own) => change({ own })} />
        </div>
      {/if}
      {#if !subject}{@render flag('friends')}{/if}
    </Section>
    {#if !gateway}
      {#if !subject}
        <Section title={s.messages}>
          <div class="line">
            <span>{s.speed} <span class="dim">{s.speedText}</span></span>
            <Choice label={s.speed} options={[['', s.usualUnit], ...UNITS]} value={d.speedUnit ?? ''} onchoose={(unit) => change({ speedUnit: unit || null })} />
          </div>
          {#if d.encrypted || d.app === 'owntracks' || (d.counts.rejected && d.app !== 'webhook')}
            <TextSetting name={s.secret} draftName="device-secret:{d.id}" text={d.encrypted ? s.secretSet : s.secretNone} action={d.encrypted ? s.change : s.enter} most={64} isSecret
              onsave={(secret) => save({ secret })} onremove={d.encrypted ? () => change({ secret: null }) : undefined} />
          {/if}
          {@render flag('forwards')}
        </Section>
      {/if}
      {#if d.app === 'webhook'}<Section title={s.mapping.title}>{#key d.id}<MappingForm id={d.id} saved={d.mapping} onsave={(mapping, seen) => save({ mapping, seen: { mapping: seen } })} />{/key}</Section>{/if}
      <Section title={s.key}>
        <div class="line wraps">
          <span>{s.keyStates[d.keyState]} <span class="dim">{d.keyState !== 'valid' ? '' : d.expires ? s.keyEnds(when(d.expires, devices.now)) : s.keyText}</span></span>
          <span>
            {#if d.keyState === 'valid'}<button class="button plain" onclick={() => (revoking = true)}>{s.revoke}</button>{/if}
            <button class="button" onclick={() => (connecting = true)}>{s.newKey}</button>
          </span>
        </div>
      </Section>
    {/if}
    <Section title={s.journals.title}><Journals device={d} /></Section>
    <Section title={s.forget}>
      <div class="line wraps"><span class="dim">{s.forgetText}</span><button class="button bad" onclick={() => ([removing, forgets] = [true, false])}>{s.forgetDevice}</button></div>
    </Section>
  </div>
  <aside>
    {#if connecting}
      <Connect again={d} onclose={() => (connecting = false)} />
    {:else}
      {#if d.position && !subject}<Whereabouts device={d} position={d.position} />{/if}
      <table class="facts">
        <tbody>
          <tr><th class="dim">{s.sendsWith}</th><td>{gateway?.name ?? appName(d.app)}</td></tr>
          {#if d.battery}<tr><th class="dim">{s.battery}</th><td>{percentText(d.battery.percent)}</td></tr>{/if}
          {#if d.usualSilenceSeconds}<tr><th class="dim">{s.usualSilence}</th><td>{spanText(d.usualSilenceSeconds * 1000)}</td></tr>{/if}
          <tr><th class="dim">{s.kept}</th><td>{count(d.counts.stored)}</td></tr>
        </tbody>
      </table>
    {/if}
  </aside>
</div>

<ConfirmDialog bind:open={revoking} title={s.revokeTitle(d.name)} confirm={s.revoke} onconfirm={() => run(api.revokeKey.bind(null, d.id))}>{s.revokeText}</ConfirmDialog>
<ConfirmDialog bind:open={removing} title={s.forgetTitle(d.name)} confirm={forgets ? s.forgetAll : s.forget} onconfirm={() => remove(d, forgets)}>
  <p>{gateway ? s.comesBack(gateway.name) : s.cannotSend} {behind.length ? s.alsoBehind(w.list(behind)) : ''}</p>
  <Switch name={s.deleteToo} on={forgets} onswitch={(on) => (forgets = on)} />
  <p class="dim">{forgets ? s.final : s.stays}</p>
</ConfirmDialog>

<style>
  h1 {
    overflow-wrap: anywhere;
  }

  table {
    margin-top: var(--s8);
  }

  .sections :global(:is(.line > span, th) > .dim) {
    margin-inline-start: var(--s4);
  }

  @media (max-width: 700px) {
    .sections :global(:is(.line > span, th) > .dim) {
      display: block;
      margin: 0;
    }

    .wraps {
      flex-wrap: wrap;
    }
  }
</style>
