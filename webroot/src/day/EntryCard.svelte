<script lang="ts">
  import * as api from '../api/lake'
  import type { Entry, Statement } from '../api/types'
  import { type Night, sleepNights } from '../api/vitals'
  import { messageRoute } from '../logic/chats'
  import { factsOf, type Family, familyOf, nameOf } from '../logic/entries'
  import { entryClock, entryDay, entryZoneLabel } from '../logic/entry-time'
  import { dayOf, distanceText, fileName, isoOf, longDay, spanText } from '../words/format'
  import { describeOrder, formatBookedPeriod } from '../logic/orders'
  import { describeAmount } from '../logic/payments'
  import { personId } from '../logic/people'
  import { sourceName } from '../logic/sources'
  import { formatRoute } from '../logic/url'
  import ItemActions from '../parts/ItemActions.svelte'
  import NoteText from '../parts/NoteText.svelte'
  import PaymentFacts from '../payments/PaymentFacts.svelte'
  import PaymentLinks from '../payments/PaymentLinks.svelte'
  import PhotoPreview from '../photos/PhotoPreview.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import NightChart from '../vitals/NightChart.svelte'
  import { w } from '../words'
  import Curve from './Curve.svelte'
  import NoteParts from './NoteParts.svelte'

  interface Props {
    entry: Entry
    zone: string
    /** The zone for which the entry was asked. */
    asked: string
    /** The address of its day, if it is shown elsewhere. */
    dayLink?: string
    onclose: () => void
  }
  /** An entry with all that its sources state, and for a workout how heart and height went. */
  let { entry, zone, asked, dayLink, onclose }: Props = $props()

  type Line = [number, number][]
  const FEWEST = 3
  /** The source of a name in a person ID. Other entries name artists, channels and accounts, which have no page. */
  const NAME_SOURCES: Partial<Record<Family, string>> = { mail: 'email', event: 'calendar', photo: 'photos' }

  let statements = $state.raw<Statement[] | undefined>()
  let heart = $state.raw<Line>([])
  let height = $state.raw<Line>([])
  let night = $state.raw<Night | undefined>()

  const family = $derived(familyOf(entry))
  /** A night has the title of its first phase. */
  const title = $derived((family !== 'sleep' && entry.title) || w.entries.untitled[family])
  const end = $derived(entry.end ?? entry.start)
  const nameSource = $derived(entry.conversation ? entry.sources[0] : NAME_SOURCES[family])
  const people = $derived([...new Map(statements?.flatMap((s) => s.people ?? []).map((person) => [personId(nameSource ?? '', person), nameOf(person)]))])
  const links = $derived([...new Set(statements?.flatMap((s) => s.links ?? []))])
  const text = $derived(statements?.map((s) => s.text ?? '').reduce((a, b) => (b.length > a.length ? b : a), '') ?? entry.text ?? '')
  const facts = $derived<[string, string][]>([
    ...(entry.profile ? [[w.entries.profile, entry.profile] as [string, string]] : []),
    ...(entry.distanceMeters ? [[w.entries.distance, distanceText(entry.distanceMeters)] as [string, string]] : []),
    ...(entry.movingSeconds ? [[w.entries.moving, spanText(entry.movingSeconds * 1000)] as [string, string]] : []),
    ...(entry.ascentMeters ? [[w.entries.ascent, w.entries.metres(entry.ascentMeters)] as [string, string]] : []),
    ...(entry.averageHeartRate ? [[w.entries.average, w.entries.perMinute(entry.averageHeartRate)] as [string, string]] : []),
    ...(entry.energyKcal ? [[w.entries.energy, w.entries.kcal(entry.energyKcal)] as [string, string]] : []),
  ])

  const longest = (lines: Line[]): Line => lines.reduce<Line>((a, b) => (b.length > a.length ? b : a), [])

  $effect(() => {
    const stop = new AbortController()
    const report = (e: unknown) => stop.signal.aborted || lake.report(e)
    statements = undefined
    heart = height = []
    api.entry(entry.id, asked, stop.signal).then((found) => (statements = found.statements), report)
    if (family === 'sleep') {
      const day = dayOf(new Date(end).toISOString())
      sleepNights({ from: isoOf(day - 1), to: isoOf(day + 2), zone: asked }, stop.signal).then((all) => (night = all.find((one) => one.start < end && one.end > entry.start)), report)
    }
    if (family === 'workout') {
      const period = { from: new Date(entry.start).toISOString(), to: new Date(end + 1).toISOString() }
      api.measured('heart_rate', period, stop.signal).then((lines) => (heart = longest(lines)), report)
      api.points(period, stop.signal).then((table) => {
        const [t, h, s] = ['time', 'altitude', 'source'].map((name) => table.columns.indexOf(name))
        const lines = new Map<unknown, Line>()
        for (const row of table.rows) {
          const value = row[h ?? -1]
          if (typeof value !== 'number' || devices.others.includes(String(row[s ?? -1]))) continue
          const line = lines.get(row[s ?? -1]) ?? []
          line.push([Number(row[t ?? -1]), value])
          lines.set(row[s ?? -1], line)
        }
        height = longest([...lines.values()])
      }, report)
    }
    return () => stop.abort()
  })

  function onkeydown(e: KeyboardEvent) {
    if (e.key !== 'Escape') return
    e.stopPropagation()
    onclose()
  }
  const first = (el: HTMLElement) => el.focus({ preventScroll: true })
</script>

<div class="card" role="dialog" tabindex="-1" aria-label={title} {onkeydown} {@attach first} data-testid="entry-card">
  <h2>{entry.cancelled ? `${w.people.cancelled}: ${title}` : title}</h2>
  {#if entry.payment}<p class="lead num">{describeAmount(entry.payment)}</p>{/if}
  {#if entry.order && describeOrder(entry.order)}<p class="lead num">{describeOrder(entry.order)}</p>{/if}
  {#if entry.order?.localStart}<p class="dim num">{formatBookedPeriod(entry.order)}</p>
  {:else if !entry.wholeDay}<p class="dim num">{#if dayLink}{longDay(entryDay(entry, zone))},{/if} {[entry.start, ...(end > entry.start ? [end] : [])].map((t) => entryClock(entry, zone, t)).join(' – ')} {entryZoneLabel(entry, zone)}</p>{/if}
  {#if family === 'photo'}<PhotoPreview {entry} />{/if}
  {#if night}<NightChart {night} />{/if}
  {#if text && (family === 'note' || family === 'task')}<div class="text"><NoteText {text} /></div>
  {:else if text}<p class="text">{text}</p>{/if}
  {#if entry.payment}<PaymentFacts payment={entry.payment} attributes={statements?.[0]?.attributes} />{/if}
  {#if entry.payment?.status === 'booked' && entry.kind === 'payment'}<PaymentLinks id={entry.id} isCredit={!entry.payment.amount.startsWith('-')} zone={asked} />{/if}
  {#if family === 'note'}<NoteParts attributes={statements?.[0]?.attributes} />{/if}
  {#if heart.length >= FEWEST}<Curve rows={heart} from={entry.start} to={end} name={w.entries.heart} tell={w.entries.perMinute} colour="var(--bad)" room={40} />{/if}
  {#if height.length >= FEWEST}<Curve rows={height} from={entry.start} to={end} name={w.entries.height} tell={w.entries.metres} colour="var(--text)" room={50} />{/if}
  {#if facts.length || people.length}
    <table class="facts"><tbody>
      {#each facts as [name, value] (name)}<tr><th>{name}</th><td>{value}</td></tr>{/each}
      {#if people.length}
        <tr>
          <th>{entry.medium === 'music' ? w.listening.artist : w.entries.people}</th>
          <td>{#each people as [id, name], i (id)}{i ? ', ' : ''}{#if nameSource}<a class="link" href={href('people', id)}><bdi>{name}</bdi></a>{:else}{name}{/if}{/each}</td>
        </tr>
      {/if}
    </tbody></table>
  {/if}
  {#each links as link (link)}
    <p class="cut">{#if /^https?:\/\//.test(link)}<a class="link" href={link} target="_blank" rel="noreferrer noopener">{link}</a>{:else}{link}{/if}</p>
  {/each}
  {#if statements}
    <!-- A night has a record for each phase, and its chart shows them all. -->
    {#each statements.filter((s) => family !== 'sleep' || s === statements?.find(({ source }) => source === s.source)) as s, i (i)}
      <details>
        <summary>{w.entries.toldBy(sourceName(s.source))}</summary>
        <table class="facts small"><tbody>
          {#each factsOf(s.attributes) as [name, value] (name)}<tr><th>{name}</th><td>{value}</td></tr>{/each}
          {#each s.media ?? [] as m (m)}<tr><th>{w.entries.inFile}</th><td>{m}</td></tr>{/each}
          {#each s.files ?? [] as f (f)}<tr><th>{w.entries.inFile}</th><td title={f}>{fileName(f)}</td></tr>{/each}
        </tbody></table>
      </details>
    {/each}
  {:else}<p class="dim">{w.entries.loading}</p>{/if}
  <div class="actions">
    {#if statements?.some((s) => s.source === 'mail')}<a class="button primary" href={href('mail', entry.id)}>{w.mail.read}</a>{/if}
    {#if entry.conversation}<a class="button primary" href={formatRoute(messageRoute(entry.id))}>{w.chats.open}</a>{/if}
    {#if family === 'workout'}<a class="button primary" href={href('vitals', entry.id)}>{w.vitals.workout.open}</a>{/if}
    {#if dayLink}<a class="button" href={dayLink}>{w.search.openDay}</a>{/if}
    <button type="button" class="button" onclick={onclose}>{w.close}</button>
    <ItemActions ids={[entry.id]} title={entry.title ?? ''} ondone={onclose} />
  </div>
</div>

<style>
  .card {
    width: 344px;
    max-height: 100%;
    padding: var(--s16);
    overflow: auto;
    outline: 0;
  }

  h2 {
    overflow-wrap: anywhere;
  }

  .text {
    max-height: 240px;
    margin: var(--s12) 0;
    overflow: auto;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  .cut {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  details {
    margin-top: var(--s12);
  }

  summary {
    cursor: pointer;
  }

  td {
    overflow-wrap: anywhere;
  }

  @media (max-width: 700px) {
    .card {
      width: auto;
    }
  }
</style>
