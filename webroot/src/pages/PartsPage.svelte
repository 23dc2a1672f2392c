<script lang="ts">
  import Images from '@lucide/svelte/icons/images'
  import Search from '@lucide/svelte/icons/search'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import type { Overview } from '../api/types'
  import Story from '../day/Story.svelte'
  import { STORY } from '../logic/examples'
  import { count, dayOf, fullDay, longDay, weekdayName } from '../words/format'
  import { Life, memorable, monthOf, startOfYear, yearOf } from '../logic/life'
  import { locale } from '../words/locale'
  import { lineLayout, monthsLayout, yearsLayout } from '../logic/ribbon'
  import Calendar from '../parts/Calendar.svelte'
  import Choice from '../parts/Choice.svelte'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import Ribbon from '../parts/Ribbon.svelte'
  import Switch from '../parts/Switch.svelte'
  import Toast from '../parts/Toast.svelte'
  import Town from '../parts/Town.svelte'
  import { lake } from '../state/lake.svelte'
  import { look, type Theme } from '../state/look.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** Every part of the page in every state. On wide screens the other theme stands beside it, only to be looked at. */
  const s = w.settings.partsPage
  const STATES = ['', 'hover', 'focus', 'press', 'off']
  const YEARS = 3
  const BOTH = 1200
  /** A day of the made-up story. */
  const SUNDAY = dayOf('2026-06-14')
  const kinds: [string, string][] = [['primary', w.start.choose], ['', w.bar.addData], ['plain', s.details]]

  let pageWidth = $state(0)
  let width = $state(0)
  let example = $state.raw<Life | null | undefined>()
  let picked = $state<number | undefined>()
  let isOn = $state(true)
  let asking = $state(false)
  let moment = $state(STORY[1]?.from)

  $effect(() => {
    if (lake.life !== null || example !== undefined) return
    fetch('./example.json')
      .then(async (answer) => (answer.ok ? ((await answer.json()) as Overview & { life?: Overview }) : undefined))
      .then((found) => (found?.life ?? found))
      .then((overview) => (example = overview?.days ? new Life(overview) : null))
      .catch(() => (example = null))
  })

  const life = $derived(lake.life ?? example)
  const at = $derived(picked ?? (life ? memorable(life) : 0))
  const themes = $derived<Theme[]>(pageWidth >= BOTH ? [look.theme, look.theme === 'dark' ? 'light' : 'dark'] : [look.theme])

  const ribbons = $derived.by(() => {
    if (!life || !width) return undefined
    const year = yearOf(at)
    const first = Math.max(life.first, startOfYear(year - YEARS + 1))
    const last = Math.min(life.last, startOfYear(year + 1) - 1)
    const month = Math.min(10, monthOf(at))
    const months = monthsLayout(year, width, 24, locale.firstWeekday)
    return {
      years: { from: first, to: last, layout: { ...yearsLayout(life, width, 0), place: (d: number): [number, number] => [yearsLayout(life, width, 0).place(d)[0], yearOf(d) - yearOf(first)], row: 24, low: 14, high: 20, left: 0, top: 0 } },
      months: {
        from: Math.max(life.first, Date.UTC(year, month, 1) / 864e5), to: Math.min(life.last, Date.UTC(year, month + 2, 0) / 864e5),
        layout: { ...months, left: 0, place: (d: number): [number, number] => [months.place(d)[0], monthOf(d) - month], start: (r: number) => months.start(r + month) },
      },
      line: { from: life.first, to: life.last, layout: lineLayout(life.first, life.last, width) },
    }
  })
  const some = $derived(life ? life.nightsIn(life.all).slice(0, 3).flatMap((n) => life.towns[n.town] ?? []) : [])
</script>

{#snippet all()}
  <section class="wide">
    <h2 class="small dim">{s.buttons}</h2>
    {#each kinds as [kind, text] (kind)}
      <div class="states">{#each STATES as state (state)}<button class="button {kind} {state}" disabled={state === 'off'}>{text}</button>{/each}</div>
    {/each}
  </section>
  <section class="wide">
    <h2 class="small dim">{s.towns}</h2>
    <div class="hues">{#each s.hues as hue, i (hue)}<span><i style:background="var(--town{i})" style:color="var(--on-town{i})">{hue}</i><i style:background="var(--home{i})" style:box-shadow="inset 0 -2px var(--town{i})"></i></span>{/each}</div>
  </section>
  <section class="wide">
    <h2 class="small dim">{s.ribbon}</h2>
    <div bind:clientWidth={width}>
      {#if life && ribbons}
        <LifeRibbon {life} {...ribbons.years} columns={366} {width} height={24 * YEARS} names {at} onpoint={(day) => (picked = day)} />
        <LifeRibbon {life} {...ribbons.months} columns={37} {width} height={48} names {at} onpoint={(day) => (picked = day)} />
        <svg {width} height="24" aria-hidden="true"><Ribbon {life} {...ribbons.line} /></svg>
      {/if}
    </div>
  </section>
  <section>
    <h2 class="small dim">{s.story}</h2>
    <Story parts={STORY} home="Copenhagen" {moment} onpoint={(part) => (moment = part.from)} onopen={() => {}} tellers={[]} entries={[]} entry={undefined} onentry={() => {}} />
  </section>
  <section>
    <h2 class="small dim">{s.calendar}</h2>
    {#if life}{#key at}<Calendar {life} day={at} onpick={(day) => (picked = day)} />{/key}{/if}
  </section>
  <section>
    <h2 class="small dim">{s.field}</h2>
    <label class="field"><Search size={18} strokeWidth={1.75} aria-hidden="true" /><input aria-label={w.bar.search} placeholder={w.bar.search} /><kbd aria-hidden="true">/</kbd></label>
    <label class="field focused"><Search size={18} strokeWidth={1.75} aria-hidden="true" /><input aria-label={w.bar.search} value="kyoto" /></label>
  </section>
  <section>
    <h2 class="small dim">{s.chips}</h2>
    <p class="row">{#each some as town, i (town.name)}<button class={['chip', { hover: i === 1 }]} aria-pressed={i === 2}><Town name={town.name} hue={town.hue} /></button>{/each}</p>
  </section>
  <section>
    <h2 class="small dim">{s.choices}</h2>
    <p class="row">
      <Choice label={w.settings.clock} options={[[true, w.settings.hours24], [false, w.settings.hours12]]} value={isOn} onchoose={(on) => (isOn = on)} />
      <Switch name={w.settings.clock} hideName on={isOn} onswitch={(on) => (isOn = on)} />
    </p>
  </section>
  <section>
    <h2 class="small dim">{s.dialog}</h2>
    <button class="button bad" onclick={() => (asking = true)}>{s.delete}</button>
  </section>
  <section>
    <h2 class="small dim">{s.tooltip}</h2>
    <p class="tip"><b>{fullDay(at)}</b>{life?.towns[life.night(at)]?.name ?? w.day.nothing}</p>
  </section>
  <section>
    <h2 class="small dim">{s.toast}</h2>
    <Toast toast={{ kind: 'info', text: s.renamed(s.cafe), action: { label: w.undo, run: () => {} } }} onclose={() => toasts.info(s.renamed(s.cafe), { label: w.undo, run: () => {} })} />
  </section>
  <section>
    <h2 class="small dim">{s.card}</h2>
    <div class="card pad"><h2>{s.market}</h2><p>{s.visits(61)}</p><p class="row"><button class="link">{s.open}</button><button class="link">{s.rename}</button></p></div>
  </section>
  <section>
    <h2 class="small dim">{s.sheet}</h2>
    <div class="card pad pull"><p class="dim"><b>{weekdayName(SUNDAY)}</b> {longDay(SUNDAY)}</p><h2>Louisiana</h2></div>
  </section>
  <section>
    <h2 class="small dim">{s.progress}</h2>
    <p><b>{s.reading}</b></p>
    <div class="progress" role="progressbar" aria-label={s.reading} aria-valuenow="62" aria-valuemin="0" aria-valuemax="100"><i style:width="62%"></i></div>
    <p class="dim">{s.left}</p>
  </section>
  <section>
    <h2 class="small dim">{s.table}</h2>
    <table class="facts"><tbody><tr><th scope="row">{s.photos}</th><td>{count(21_480)}</td></tr><tr><th scope="row">{s.mails}</th><td>{count(38_904)}</td></tr></tbody></table>
  </section>
  <section>
    <h2 class="small dim">{s.empty}</h2>
    <div class="note"><Images size={20} strokeWidth={1.75} aria-hidden="true" /><p><b>{s.noPhotos}</b><br /><button class="link">{s.addPhotos}</button></p></div>
  </section>
  <section>
    <h2 class="small dim">{s.wrong}</h2>
    <div class="note bad"><TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" /><p><b>{s.cut}</b><br />{s.cutText(longDay(dayOf('2021-05-03')))} <button class="link">{s.again}</button></p></div>
  </section>
{/snippet}

<div class="page both" bind:clientWidth={pageWidth} data-idle={life !== undefined}>
  {#each themes as theme, i (theme)}
    <div class="parts" data-theme={theme} inert={i > 0} aria-hidden={i > 0}>
      <h1>{s.title[theme]}</h1>
      {@render all()}
    </div>
  {/each}
</div>
<ConfirmDialog bind:open={asking} title={s.ask} confirm={s.delete} onconfirm={() => {}}>{s.askText}</ConfirmDialog>

<style>
  .both {
    display: flex;
    align-items: flex-start;
    justify-content: center;
    padding: 0;
  }

  .parts {
    display: grid;
    flex: 0 1 720px;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
    gap: var(--s24) 32px;
    min-width: 0;
    padding: var(--s24) 32px var(--s40);
    background: var(--ground);
    color: var(--text);
  }

  h1,
  .wide {
    grid-column: 1 / -1;
  }

  section > h2 {
    margin-bottom: var(--s8);
  }

  .states {
    display: grid;
    grid-template-columns: repeat(5, minmax(0, 1fr));
    gap: var(--s8) var(--s16);
  }

  .states + .states {
    margin-top: var(--s8);
  }

  .states .button {
    padding: 0 var(--s4);
  }

  .hover,
  .press {
    background: var(--press);
  }

  .press {
    transform: scale(0.98);
  }

  .primary:is(.hover, .press) {
    background: var(--accent-hover);
  }

  .plain:is(.hover, .press) {
    background: var(--soft);
  }

  .focus,
  .focused {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }

  .focused {
    margin-top: var(--s16);
    border-color: transparent;
    outline-offset: 0;
  }

  .hues {
    display: flex;
    gap: var(--s4);
  }

  .hues span {
    flex: 1;
    min-width: 0;
  }

  .hues i {
    display: block;
    overflow: hidden;
    height: 32px;
    font: 560 var(--t13);
    line-height: 32px;
    text-align: center;
  }

  .hues i + i {
    height: 16px;
  }

  .wide :global(svg + svg) {
    margin-top: var(--s16);
  }

  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8) var(--s12);
  }

  .pad {
    padding: var(--s16);
  }

  .pad .row {
    margin-top: var(--s8);
  }

  .pull {
    position: relative;
    padding-top: 20px;
    border-radius: var(--r) var(--r) 0 0;
  }

  .pull::before {
    content: '';
    position: absolute;
    top: 8px;
    inset-inline-start: calc(50% - 18px);
    width: 36px;
    height: 4px;
    border-radius: 2px;
    background: var(--edge);
  }

  .progress {
    margin: var(--s8) 0;
  }

  @media (max-width: 700px) {
    .parts {
      grid-template-columns: minmax(0, 1fr);
      padding: 20px var(--margin) var(--s40);
    }

    .states {
      grid-template-columns: repeat(auto-fill, minmax(128px, 1fr));
    }

    .hues {
      display: grid;
      grid-template-columns: repeat(5, 1fr);
    }
  }
</style>
