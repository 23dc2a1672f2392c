<script lang="ts">
  import { journeys } from '../life/scene'
  import TopPlays from '../listening/TopPlays.svelte'
  import { count, dayMonth, distanceText, isoOf, monthNames, weekdayLetters } from '../words/format'
  import { startOfYear } from '../logic/life'
  import { locale } from '../words/locale'
  import { monthsLayout } from '../logic/ribbon'
  import { country } from '../logic/titles'
  import { formatRoute } from '../logic/url'
  import { bestDays, distances, periodOf, totalMetres, townsIn, weekendsAway, yearSentence } from '../logic/year'
  import Globe from '../map/Globe.svelte'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import Marked from '../parts/Marked.svelte'
  import { PeriodDocuments } from '../periods/documents.svelte'
  import DocumentSection from '../periods/DocumentSection.svelte'
  import HealthSection from '../periods/HealthSection.svelte'
  import PeopleSection from '../periods/PeopleSection.svelte'
  import SpendingSection from '../periods/SpendingSection.svelte'
  import TopicSection from '../periods/TopicSection.svelte'
  import Highlights from '../photos/Highlights.svelte'
  import { lake } from '../state/lake.svelte'
  import { href, router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  const MOST_TOWNS = 5
  /** So many weekends in a town are no habit. */
  const ONE_HOLIDAY = 2
  const life = $derived(lake.history)
  const years = $derived(life?.overview.years ?? [])
  const year = $derived(Number(router.route.id) || years.at(-1)?.year || 0)
  const sums = $derived(years.find((y) => y.year === year))
  const before = $derived(years.find((y) => y.year === year - 1))
  let width = $state(0)
  let at = $state<number | undefined>()

  const days = $derived({ from: isoOf(startOfYear(year)), to: isoOf(startOfYear(year + 1)) })
  const documents = new PeriodDocuments(() => sums && days)
  const isPhone = $derived(width <= 700)
  const period = $derived(life && periodOf(life, year))
  const ribbonWidth = $derived(Math.max(200, width - (isPhone ? 40 + 38 : 48 + 48)))
  const layout = $derived({ ...monthsLayout(year, ribbonWidth, 24, locale.firstWeekday), left: isPhone ? 38 : 48, top: isPhone ? 0 : 20 })
  const trips = $derived(life && period ? life.tripsIn(period) : [])
  const { towns: nights, slept } = $derived(life && period ? townsIn(life, period) : { towns: [], slept: false })
  const known = $derived(life && period ? life.daysIn(period) : 0)
  const unknown = $derived(period ? period.to - period.from + 1 - known : 0)
  const withoutTown = $derived(life && period ? known - life.nightsIn(period).reduce((sum, n) => sum + n.nights, 0) : 0)
  const modes = $derived(sums ? distances(sums, before) : [])
  const longest = $derived(Math.max(1, ...modes.map((m) => Math.max(m.metres, m.before))))
  const change = $derived(totalMetres(sums) - totalMetres(before))
  const best = $derived(sums ? bestDays(years, sums) : [])
  const records = $derived(best.filter((b) => b.isRecord).length)
  const recordYears = $derived(years.filter((y) => y.best.length).length)
  const countries = $derived(life && period ? life.countriesIn(period) : [])
  const away = $derived(life && period && weekendsAway(life, period))
  const weekends = $derived(away && away.weekends > ONE_HOLIDAY ? away : undefined)
  const hue = (name: string) => life?.towns.find((t) => t.name === name)?.hue

  async function save() {
    if (!life || !sums) return
    const { savePoster } = await import('../years/poster')
    await savePoster(life, sums, before)
    toasts.info(w.year.saved)
  }

  /** On paper the page is light. */
  let theme: string | undefined
  const forPaper = () => {
    theme = document.documentElement.dataset['theme']
    document.documentElement.dataset['theme'] = 'light'
  }
  const forScreen = () => (document.documentElement.dataset['theme'] = theme ?? 'light')
</script>

{#snippet picture()}<button class="button" onclick={save}>{w.year.picture}</button>{/snippet}

<svelte:window onbeforeprint={forPaper} onafterprint={forScreen} />

<div class="page" bind:clientWidth={width} data-idle={life !== undefined}>
  {#if life && sums && period}
    <div class="above">
      <nav aria-label={w.year.all} class="num">
        {#each years as y (y.year)}<a href={href('years', y.year)} aria-current={y.year === year ? 'page' : undefined}>{isPhone ? `’${String(y.year).slice(2)}` : y.year}</a>{/each}
      </nav>
      {#if !isPhone}<span class="tools"><button class="button plain" onclick={() => print()}>{w.year.print}</button>{@render picture()}</span>{/if}
    </div>
    <div class="top">
      <h1>{year}</h1>
      <p class="lead"><Marked text={yearSentence(life, year)} {hue} /></p>
      {#if width > 900}<Globe lines={journeys(life, trips, 1.5)} home={life.towns[life.home(period.to)] ?? life.towns[nights[0]?.town ?? 0]} label={w.year.globe} />{/if}
    </div>
    <LifeRibbon {life} from={period.from} to={period.to} {layout} columns={37} width={layout.left + ribbonWidth} height={layout.top + 12 * 24} names {at} label={w.year.ribbon}
      onpoint={(d) => (at = d)} onopen={(d) => router.navigate({ page: 'day', id: isoOf(d) })}>
      {#if !isPhone}{#each { length: 37 }, k}<text class={{ weekend: [0, 6].includes((k + locale.firstWeekday) % 7) }} x={layout.left + (k + 0.5) * layout.px} y="12" text-anchor="middle">{weekdayLetters()[k % 7]}</text>{/each}{/if}
      {#each monthNames() as m, k (k)}<text x="0" y={layout.top + k * 24 + 16.5}>{m}</text>{/each}
    </LifeRibbon>

    <div class="sums">
      {#if !modes.some((m) => m.metres)}
      <section>
        <h2><b>{count(countries.length)}</b> {w.year.countries(countries.length)}</h2>
        <p class="dim">{w.year.noRoutes}</p>
        <ul>{#each countries as code (code)}<li>{country(code)}</li>{/each}</ul>
      </section>
      {:else}
      <section>
        <h2><b>{distanceText(totalMetres(sums))}</b></h2>
        <p class="dim">{#if before}{change >= 0 ? w.year.more(change, year - 1) : w.year.less(-change, year - 1)}<i class="mark"></i>{:else}{w.year.travelled}{/if}</p>
        <table>
          <tbody>
            {#each modes as m (m.mode)}
              <tr><th>{w.modes[m.mode]}</th><td class="bar"><i style:width="{(100 * m.metres) / longest}%"></i>{#if m.before}<u style:left="{(100 * m.before) / longest}%"></u>{/if}</td><td class="num">{distanceText(m.metres)}</td></tr>
            {/each}
          </tbody>
        </table>
      </section>
      {/if}
      <section>
        <h2><b>{count(nights.length)}</b> {w.year.towns(nights.length, slept)}</h2>
        <p class="dim">{slept ? w.year.nightsEach : w.year.daysEach}</p>
        <ul>
          {#each nights.slice(0, MOST_TOWNS) as n (n.town)}<li><i class="dot" style:--c="var(--town{life.towns[n.town]?.hue})"></i>{life.towns[n.town]?.name || w.atSea}<span class="num">{count(n.nights)}</span></li>{/each}
          {#if withoutTown}<li class="dim"><i class="dot" style:--c="var(--edge)"></i>{w.year.onlyEntries}<span class="num">{count(withoutTown)}</span></li>{/if}
          {#if unknown}<li class="dim"><i class="dot" style:--c="var(--gap)"></i>{w.day.nothing}<span class="num">{count(unknown)}</span></li>{/if}
        </ul>
        <a class="link countries" href={formatRoute({ page: 'countries', range: days })}>{w.pages.countries}</a>
      </section>
      <section hidden={!best.length && !weekends}>
        <h2>{w.year.bestDays}</h2>
        <p class="dim">{records && recordYears > 1 ? w.year.records(records, recordYears) : ' '}</p>
        <ul class="best">
          {#each best as b (b.kind)}
            <li><a href={href('day', b.date)} class={{ record: b.isRecord }}><span>{w.year[b.kind]} <span class="dim">{[b.town, dayMonth(b.day)].filter(Boolean).join(', ')}</span></span><b class="num">{b.kind === 'new_places' ? count(b.value) : distanceText(b.value)}</b></a></li>
          {/each}
          {#if weekends}<li><span>{w.year.weekends} <span class="dim">{life.towns[weekends.town]?.name}</span></span><b class="num">{count(weekends.weekends)}</b></li>{/if}
        </ul>
      </section>
    </div>
    <div class="collected">
      <PeopleSection {days} />
      <HealthSection {days} />
      <SpendingSection filter={days} />
    </div>
    {#if width}<Highlights filter={days} columns={isPhone ? 3 : 8} rows={isPhone ? 3 : 2} />{/if}
    <TopPlays scope={days} />
    {#if lake.summary?.features['watch']}<TopicSection topic="films" {days} />{/if}
    <div class="collected">
      <DocumentSection {documents} />
      <TopicSection topic="notes" {days} />
    </div>
    {#if isPhone}<p class="actions">{@render picture()}</p>{/if}
  {:else if life !== undefined}
    <h1 class="large">{life ? w.year.unknown : w.live.noYear}</h1>
    {#if !life}<p class="lead dim">{w.live.begunText}</p>{/if}
    <p class="actions">{#each years as y (y.year)}<a class="link" href={href('years', y.year)}>{y.year}</a>{/each}</p>
  {/if}
</div>

<style>
  .collected {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(max(420px, 40%), 100%), 1fr));
    gap: 0 var(--s40);
  }

  .page {
    padding-top: var(--s16);
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4) var(--s16);
  }

  nav [aria-current] {
    color: var(--text);
    font-weight: 620;
  }

  nav a:hover {
    color: var(--text);
  }

  .tools {
    display: flex;
    gap: var(--s8);
  }

  .top {
    display: grid;
    grid-template-columns: auto 1fr 176px;
    align-items: end;
    gap: var(--s40);
    min-height: 160px;
    margin: 0 0 var(--s40);
  }

  h1:not(.large) {
    margin-inline-start: -7px;
    font: 700 200px/148px var(--font);
    letter-spacing: -0.05em;
  }

  .lead {
    max-width: 480px;
  }

  text {
    fill: var(--dim);
    font: var(--t13);
  }

  .weekend {
    fill: var(--text);
    font-weight: 620;
  }

  .sums {
    display: grid;
    grid-template-columns: 1.2fr 0.8fr 1.4fr;
    gap: var(--s64);
    margin-top: var(--s24);
  }

  h2 {
    font: 620 var(--t20);
  }

  h2 b {
    font-size: 2rem;
    letter-spacing: -0.03em;
  }

  .mark {
    display: inline-block;
    width: 2px;
    height: 14px;
    margin-inline-start: 4px;
    vertical-align: -1px;
    background: var(--edge);
  }

  table,
  ul {
    margin-top: var(--s8);
  }

  tr > *,
  li {
    height: 32px;
    padding: 0;
  }

  th {
    width: 76px;
  }

  td.num {
    width: 92px;
    text-align: end;
  }

  .bar {
    position: relative;
  }

  .bar i {
    position: absolute;
    top: 10px;
    left: 0;
    min-width: 2px;
    height: 12px;
    border-radius: 2px;
    background: var(--text);
  }

  .bar u {
    position: absolute;
    top: 6px;
    width: 2px;
    height: 20px;
    background: var(--edge);
    box-shadow: 0 0 0 1.5px var(--ground);
  }

  li,
  li a {
    display: flex;
    flex: 1;
    align-items: center;
    gap: var(--s8);
  }

  li > :last-child:not(a),
  li a > :last-child {
    margin-inline-start: auto;
  }

  .best li {
    height: auto;
    min-height: 32px;
  }

  .best b {
    white-space: nowrap;
  }

  li a:hover {
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  @media (max-width: 1100px) {
    .sums {
      gap: var(--s24);
    }

    h1:not(.large) {
      font-size: 150px;
      line-height: 112px;
    }

    .top {
      gap: var(--s24);
    }
  }

  @media (max-width: 900px) {
    .sums {
      grid-template-columns: 1fr 1fr;
    }

    .top {
      grid-template-columns: auto 1fr;
    }
  }

  @media (max-width: 700px) {
    nav {
      gap: 0;
      flex: 1;
      justify-content: space-between;
    }

    nav a {
      padding: var(--s8) 2px;
      font-size: 0.9375rem;
    }

    .top {
      display: block;
      margin: 0 0 20px;
    }

    h1:not(.large) {
      margin: 0 0 var(--s16) -6px;
      font-size: 39vw;
      line-height: 0.86;
    }

    .sums {
      grid-template-columns: 1fr;
    }

    .best li {
      min-height: 56px;
    }

    .best span span {
      display: block;
    }
  }

  @media print {
    .countries {
      display: none;
    }

    .page {
      padding: 0;
      overflow: visible;
      background: #fff;
    }

    .above {
      display: none;
    }
  }
</style>
