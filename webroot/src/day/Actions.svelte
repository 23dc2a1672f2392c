<script lang="ts">
  import CircleQuestionMark from '@lucide/svelte/icons/circle-question-mark'
  import Clock from '@lucide/svelte/icons/clock'
  import EyeOff from '@lucide/svelte/icons/eye-off'
  import MapPin from '@lucide/svelte/icons/map-pin'
  import Merge from '@lucide/svelte/icons/merge'
  import Pencil from '@lucide/svelte/icons/pencil'
  import Route from '@lucide/svelte/icons/route'
  import Scissors from '@lucide/svelte/icons/scissors'
  import Search from '@lucide/svelte/icons/search'
  import Trash from '@lucide/svelte/icons/trash'
  import Undo2 from '@lucide/svelte/icons/undo-2'
  import { type Chosen, coordinates } from '../edit/PlaceField.svelte'
  import NameSuggestions from '../places/NameSuggestions.svelte'
  import { createNameDraft, describeName, type PlaceName, saveName } from '../places/place-name'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { corrections, type MadeCorrection } from '../api/settings'
  import { listSimilarMoves, type SimilarMoves as Similar } from '../api/similar-moves'
  import type { Correction, Move } from '../api/types'
  import { clock, count, distanceText, spanText } from '../words/format'
  import { distance, type LonLat } from '../logic/geo'
  import { matches } from '../logic/search'
  import { sourceName } from '../logic/sources'
  import { MODE_CHOICES, type Part } from '../logic/story'
  import { saveCorrections, takeBack } from '../state/corrections.svelte'
  import { FormDraft, type Values } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { href } from '../state/router.svelte'
  import { modeName } from '../logic/titles'
  import { w } from '../words'
  import DeleteForm from './DeleteForm.svelte'
  import SimilarMoves from './SimilarMoves.svelte'
  import TimeHandles from './TimeHandles.svelte'

  interface Props {
    part: Part & { kind: 'stay' | 'move' }
    parts: Part[]
    /** A position that was picked on the map. */
    picked: LonLat | undefined
    /** Whether a click on the map says where one was. */
    picks: boolean
    onclose: () => void
  }
  /** What one can do with a stay or a way. Each action says what it changes before it does. */
  let { part, parts, picked, picks = $bindable(), onclose }: Props = $props()

  type Form = 'menu' | 'rename' | 'place' | 'times' | 'mode' | 'similar' | 'merge' | 'split' | 'why' | 'hide' | 'delete'
  const NEAR = 6
  /** In metres. */
  const SAME_PLACE = 50
  const HOUR = 3_600_000

  let form = $state<Form>('menu')
  let filter = $state('')
  let isUndoing = $state(false)

  $effect(() => void places.load())
  $effect(() => {
    picks = form === 'place'
    return () => (picks = false)
  })

  const stay = $derived(part.kind === 'stay' ? part.stay : undefined)
  const whole = $derived({ from: Date.parse((stay ?? (part.kind === 'move' ? part.move : undefined))?.start ?? ''), to: Date.parse((stay ?? (part.kind === 'move' ? part.move : undefined))?.end ?? '') })
  /** How far one can move the times: half of the stay, but half an hour to two hours. */
  const room = $derived(Math.max(HOUR / 2, Math.min(2 * HOUR, (whole.to - whole.from) / 2)))
  const title = $derived(part.kind === 'stay' ? part.stay.place.name : modeName(part.move))
  const instant = (t: number) => new Date(t).toISOString()
  const at = $derived(instant(part.from + (part.to - part.from) / 2))
  /** A row can be several moves, and all of them get the mode. A recent one may still be growing. */
  const within = $derived(whole.to < Date.now() - HOUR / 4 ? { start: instant(whole.from), end: instant(whole.to) } : undefined)
  const placeId = $derived(stay?.place.id ?? '')
  const naming = $derived(createNameDraft(placeId, () => ({ name: stay?.place.name ?? '', category: known?.category ?? '' })))
  const draftName = $derived(`entry:${whole.from}:${form}`)
  const draft = $derived(new FormDraft(draftName, readSaved, { read: readConflict }))
  const { times, mode, target } = $derived(draft.values)
  const busy = $derived(isUndoing || draft.isSaving || naming.isSaving)

  type Mode = Required<Pick<Move, 'mode' | 'mode_detail'>>
  type Fields = { times: number[]; mode: Mode; target: Chosen }
  function readSaved(): Fields {
    const { mode = 'walk', mode_detail = '' } = part.kind === 'move' ? part.move : {}
    const times = form === 'split' ? [whole.from + (whole.to - whole.from) / 2] : [whole.from, whole.to]
    return { times, mode: { mode, mode_detail }, target: { at: [stay?.lon ?? 0, stay?.lat ?? 0], name: title } }
  }

  function readConflict(current: Values): Partial<Fields> {
    if (form === 'times') return { times: [current['start'], current['end']].map((time) => Date.parse(String(time))) }
    if (form === 'mode') return { mode: current as Mode }
    const position = coordinates([Number(current['lon']), Number(current['lat'])])
    return { target: { ...position, name: places.all?.find((p) => distance([p.lon, p.lat], position.at) < SAME_PLACE)?.name ?? position.name } }
  }

  const describe = (values: Fields) => (form === 'times' ? values.times.map((time) => clock(time, part.zone)).join(' – ') : form === 'mode' ? modeName(values.mode) : values.target.name)
  const wrongTimes = $derived.by(() => {
    const [start = NaN, end = NaN] = times
    return form === 'times' && !(start < end) ? w.fix.timesWrong : form === 'split' && !(whole.from < start && start < whole.to) ? w.fix.cutWrong : ''
  })
  const next = $derived(parts.find((p) => p.kind === 'stay' && p.from >= part.to))
  const known = $derived(places.all?.find((p) => p.id === stay?.place.id))
  const near = $derived.by(() => {
    const here = stay
    if (!here) return []
    const all = (places.all ?? []).filter((p) => p.id !== here.place.id && (!filter || matches(p.name, filter)))
    return all.map((p) => ({ place: p, metres: distance([here.lon, here.lat], [p.lon, p.lat]) })).sort((a, b) => a.metres - b.metres).slice(0, NEAR)
  })

  /** What the person said of this stay or way, the latest first. */
  let said = $state.raw<MadeCorrection[]>([])
  $effect(() => {
    const [{ from, to }, here] = [whole, stay]
    const isOfThis = ({ correction: c }: MadeCorrection) => {
      if (c.kind === 'name-place') return !!here && distance([Number(c['lon']), Number(c['lat'])], [here.lon, here.lat]) < SAME_PLACE
      const moment = Date.parse(String(c['at'] ?? c['first'] ?? c['start']))
      return c.kind !== 'delete' && c.kind !== 'carry-device' && moment >= from && moment <= to
    }
    corrections().then((all) => (said = all.filter(isOfThis)), (e: unknown) => lake.report(e))
  })

  async function back() {
    const [latest] = said
    if (!latest) return
    isUndoing = true
    await takeBack(latest.id, latest.correction)
    onclose()
  }

  async function send(correction: () => Correction, said: string) {
    if (await saveCorrections(draft, () => [correction()], said)) onclose()
  }

  async function rename(chosen?: PlaceName) {
    Object.assign(naming.values, chosen)
    if (stay && naming.values.name.trim() && (await saveName(naming, stay))) onclose()
  }

  let similar = $state.raw<{ found: Similar; mode: Mode }>()
  /** Similar moves are listed first, while this one still has their mode. */
  async function setMode() {
    const [edited, chosen] = [draft, modeName(mode)]
    const found = chosen === title ? undefined : await listSimilarMoves(instant(whole.from), instant(whole.to)).catch(() => undefined)
    similar = found && { found, mode }
    if (!(await saveCorrections(edited, () => [{ kind: 'set-mode', at, ...edited.values.mode, within, seen: edited.seen.mode }], w.fix.moded(chosen)))) return
    if (found?.total) form = 'similar'
    else onclose()
  }

  function moveTo(to: Chosen) {
    draft.values.target = to
    void send(() => ({ kind: 'move-stay', at, lon: to.at[0], lat: to.at[1], seen: { lon: draft.seen.target.at[0], lat: draft.seen.target.at[1] } }), w.fix.moved(to.name))
  }

  /** The lake writes times without zero milliseconds. */
  const formatSeen = (time = 0) => instant(time).replace('.000', '')

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    const [start = 0, end = 0] = times
    if (form === 'place') moveTo(e.submitter && picked ? { at: picked, name: w.fix.newPlace } : target)
    else if (form === 'mode') void setMode()
    else if (form === 'times') void send(() => ({ kind: 'retime-stay', at, start: instant(start), end: instant(end), seen: { start: formatSeen(draft.seen.times[0]), end: formatSeen(draft.seen.times[1]) } }), w.fix.timed(title))
    else if (form === 'split') void send(() => ({ kind: 'split-stay', at: instant(start) }), w.fix.wasSplit(title))
    else if (form === 'hide') void send(() => ({ kind: 'hide-stay', at }), w.fix.hidden(title))
    else if (next) void send(() => ({ kind: 'merge-stays', first: at, last: instant(next.from + (next.to - next.from) / 2) }), w.fix.merged(title))
  }

  function cancel() {
    ;(form === 'rename' ? naming : draft).discard()
    onclose()
  }

  const menu = $derived(
    part.kind === 'stay'
      ? [
          { form: 'rename', icon: Pencil, text: w.fix.rename },
          { form: 'place', icon: MapPin, text: w.fix.otherPlace },
          { form: 'times', icon: Clock, text: w.fix.times },
          ...(next ? [{ form: 'merge', icon: Merge, text: w.fix.merge }] : []),
          { form: 'split', icon: Scissors, text: w.fix.split },
          undefined,
          { form: 'why', icon: CircleQuestionMark, text: w.fix.why },
          { form: 'hide', icon: EyeOff, text: w.fix.hide },
          { form: 'delete', icon: Trash, text: w.fix.delete, isBad: true },
        ]
      : [{ form: 'mode', icon: Route, text: w.fix.mode }, { form: 'why', icon: CircleQuestionMark, text: w.fix.why }, undefined, { form: 'delete', icon: Trash, text: w.fix.delete, isBad: true }],
  )

  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'Escape') {
      e.stopPropagation()
      onclose()
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key]
    if (!step || form !== 'menu') return
    e.preventDefault()
    const items = [...(e.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('.menu button')]
    items[(items.indexOf(document.activeElement as HTMLElement) + step + items.length) % items.length]?.focus()
  }
  const first = (el: HTMLElement) => el.querySelector<HTMLElement>('input, button')?.focus({ preventScroll: true })
</script>

{#snippet buttons(text: string | undefined)}
  <form {onsubmit}>
    <SaveStatus {draft} {describe} />
    {#if text}<div class="actions"><button class="button primary" aria-busy={busy} disabled={!!wrongTimes} data-testid="do">{text}</button><button type="button" class="button plain" onclick={cancel}>{w.cancel}</button></div>{/if}
  </form>
{/snippet}

<div class="card" role="dialog" tabindex="-1" aria-label={title} {onkeydown} data-testid="actions">
  {#key form}
    <div {@attach first}>
      {#if form === 'menu'}
        <p class="what">{#if known}<a class="link" href={href('place', known.id)}>{title}</a>{:else}<b>{title}</b>{/if} <span class="dim num">{clock(part.from, part.zone)} – {clock(part.to, part.zone)}</span></p>
        <div class="menu" role="menu">
          {#if said.length}<button role="menuitem" disabled={busy} onclick={back} data-testid="back"><Undo2 size={18} strokeWidth={1.75} aria-hidden="true" /><span>{w.fix.back}</span></button><hr />{/if}
          {#each menu as item, i (i)}
            {#if item}
              {const Icon = $derived(item.icon)}
              <button role="menuitem" class={{ bad: item.isBad }} onclick={() => (form = item.form as Form)}><Icon size={18} strokeWidth={1.75} aria-hidden="true" /><span>{item.text}</span></button>
            {:else}<hr />{/if}
          {/each}
        </div>
      {:else if form === 'rename' && stay}
        <h2>{w.fix.rename}</h2>
        <form onsubmit={(e) => { e.preventDefault(); void rename() }}>
          <input class="name" bind:value={naming.values.name} maxlength="200" aria-label={w.places.nameLabel} />
          <p class="dim">{w.fix.allVisits(known?.visits ?? 1)}</p>
          <SaveStatus draft={naming} describe={describeName} />
          <div class="actions"><button class="button primary" aria-busy={busy} disabled={!naming.values.name.trim()} data-testid="do">{w.save}</button><button type="button" class="button plain" onclick={cancel}>{w.cancel}</button></div>
        </form>
        <NameSuggestions place={stay.place} onchoose={rename} />
      {:else if form === 'place' && stay}
        <h2>{w.fix.where}</h2>
        <p class="dim">{w.fix.whereText}</p>
        <label class="field"><Search size={18} strokeWidth={1.75} aria-hidden="true" /><input bind:value={filter} placeholder={w.places.filter} aria-label={w.places.filter} /></label>
        <div class="menu near">
          {#each near as n (n.place.id)}
            <button disabled={busy} onclick={() => moveTo({ at: [n.place.lon, n.place.lat], name: n.place.name })}><span>{n.place.name} <span class="dim">{w.places.visits(n.place.visits)}</span></span><span class="dim num">{distanceText(n.metres)}</span></button>
          {/each}
        </div>
        {@render buttons(picked && w.fix.here)}
      {:else if form === 'times'}
        <h2>{w.fix.times}</h2>
        <TimeHandles from={whole.from - room} to={whole.to + room} zone={part.zone} bind:values={draft.values.times} labels={[w.fix.begins, w.fix.ends]} hue={stay?.hue ?? 0} names={[title]} />
        <p class="wrong" role="alert">{wrongTimes}</p>
        <p class="dim">{w.fix.timesText}</p>
        {@render buttons(w.save)}
      {:else if form === 'split'}
        <h2>{w.fix.split}</h2>
        <TimeHandles from={whole.from} to={whole.to} zone={part.zone} bind:values={draft.values.times} labels={[w.fix.cut]} hue={stay?.hue ?? 0} names={[title, title]} />
        <p class="wrong" role="alert">{wrongTimes}</p>
        <p class="dim">{w.fix.splitText}</p>
        {@render buttons(w.fix.doSplit)}
      {:else if form === 'merge' && next?.kind === 'stay'}
        <h2>{w.fix.merge}</h2>
        <p class="dim">{w.fix.mergeText(title, next.stay.place.name, clock(part.from, part.zone), clock(next.to, next.zone))}</p>
        {@render buttons(w.fix.doMerge)}
      {:else if form === 'mode'}
        <h2>{w.fix.mode}</h2>
        <div class="modes">{#each MODE_CHOICES as m (m)}<button type="button" class="chip" disabled={busy} aria-pressed={modeName(mode) === modeName(m)} onclick={() => (draft.values.mode = m)}>{modeName(m)}</button>{/each}</div>
        {@render buttons(w.save)}
      {:else if form === 'similar' && similar}
        <SimilarMoves similar={similar.found} before={title} mode={similar.mode} {onclose} />
      {:else if form === 'why'}
        {const told = $derived(part.kind === 'stay' ? part.stay : part.move)}
        <h2>{w.fix.why}</h2>
        <table class="facts">
          <tbody>
            <tr><th>{w.fix.points}</th><td>{count(told.points)}</td></tr>
            <tr><th>{w.fix.toldBy}</th><td>{[...(said.length ? [w.fix.you] : []), ...told.sources.map(sourceName)].filter((s, i, all) => all.indexOf(s) === i).join(', ') || w.fix.you}</td></tr>
            {#if known}<tr><th>{w.fix.beenHere}</th><td>{count(known.visits)}</td></tr>{/if}
          </tbody>
        </table>
        <p class="dim">{part.kind === 'stay' ? w.fix.whyStay(spanText(whole.to - whole.from)) : w.fix.whyMove(w.modes[part.move.mode])}</p>
        <div class="actions"><button type="button" class="button" onclick={onclose}>{w.close}</button></div>
      {:else if form === 'hide'}
        <h2>{w.fix.hide}</h2>
        <p class="dim">{w.fix.hideText}</p>
        {@render buttons(w.fix.doHide)}
      {:else if form === 'delete'}
        <DeleteForm from={part.from} to={part.to} zone={part.zone} {title} {onclose} />
      {/if}
    </div>
  {/key}
</div>

<style>
  .card {
    width: 312px;
    max-height: 100%;
    padding: var(--s16);
    overflow: auto;
    outline: 0;
  }

  h2 {
    margin-bottom: var(--s8);
  }

  .what {
    margin-bottom: var(--s12);
  }

  .name {
    width: 100%;
    margin-bottom: var(--s8);
    padding: 0;
    border: 0;
    border-bottom: 2px solid var(--accent);
    outline: 0;
    background: none;
    font: 620 var(--t20);
  }

  .field {
    margin: var(--s12) 0 var(--s16);
  }

  .near button {
    justify-content: space-between;
  }

  .modes {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s4) var(--s8);
  }

  .chip {
    padding-inline: var(--s8);
  }

  table + p {
    margin-top: var(--s8);
  }

  @media (max-width: 700px) {
    .card {
      width: auto;
    }
  }
</style>
