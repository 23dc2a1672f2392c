<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import { count, monthYear } from '../logic/format'
  import { yearOf } from '../logic/life'
  import { yearColumn } from '../logic/ribbon'
  import { type Find, type Finds, search } from '../logic/search'
  import { formatRoute, type Page } from '../logic/url'
  import Rich from '../parts/Rich.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  const FEW = 4
  const PAGES: Page[] = ['life', 'map', 'places', 'trips', 'years', 'add', 'devices', 'settings', 'health', 'about']

  $effect(() => void places.load())

  const life = $derived(lake.life)
  const text = $derived(router.route.find ?? '')
  const finds = $derived<Finds | undefined>(life ? search(life, places.all ?? [], PAGES.map((p) => [w.pages[p], { page: p }]), text) : undefined)
  let whole = $state<string[]>([])
  let chosen = $state(0)

  const groups = $derived.by((): { title: string; all: Find[]; shown: Find[] }[] => {
    if (!finds) return []
    const all: [string, Find[]][] = [[w.search.daysTitle, finds.days], [w.search.towns, finds.towns], [w.search.places, finds.places], [w.search.trips, finds.trips], [w.search.pages, finds.pages]]
    return all.filter(([, f]) => f.length).map(([title, f]) => ({ title, all: f, shown: whole.includes(title) ? f : f.slice(0, FEW) }))
  })
  const shown = $derived(groups.flatMap((g) => g.shown))
  const now = $derived(shown[chosen])
  const total = $derived(groups.reduce((sum, g) => sum + g.all.length, 0))
  const first = $derived(finds?.nights[0])
  const years = $derived(life ? Array.from({ length: yearOf(life.last) - yearOf(life.first) + 1 }, (_, i) => yearOf(life.first) + i) : [])

  $effect(() => {
    void text
    chosen = 0
    whole = []
  })

  function onkeydown(e: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key]
    if (step && shown.length) {
      chosen = (chosen + step + shown.length) % shown.length
      document.querySelector('.hit.on')?.scrollIntoView({ block: 'nearest' })
    } else if (e.key === 'Enter' && now && (e.target as HTMLElement).matches('input, body, main')) router.navigate(now.to)
    else return
    e.preventDefault()
  }
</script>

<svelte:window {onkeydown} />

<div class="page" data-idle={life !== undefined && !!places.all}>
  <label class="field phone">
    <Search size={18} strokeWidth={1.75} aria-hidden="true" />
    <!-- svelte-ignore a11y_autofocus -->
    <input type="search" placeholder={w.bar.search} aria-label={w.bar.search} value={text} autofocus oninput={(e) => router.update({ find: e.currentTarget.value || undefined })} />
  </label>
  {#if !text || life === null}
    <h1 class="large">{w.bar.search}</h1>
    <p class="lead dim">{life === null ? w.live.begunText : w.search.hint}</p>
  {:else if finds}
    <h1 class="large" aria-live="polite"><Rich text={w.search.title(text.replaceAll('*', ''), total)} /></h1>
    <p class="lead dim">{first ? w.search.days(finds.nights.length, monthYear(first.day)) : total ? '' : w.search.none}</p>
    <div class="columns">
      <div class="sections">
        {#each groups as g (g.title)}
          <section>
            <h2>{g.title}{#if g.shown.length < g.all.length}<button class="link" onclick={() => (whole = [...whole, g.title])}>{w.search.all(g.all.length)}</button>{/if}</h2>
            <div>
              {#each g.shown as f (f.key)}
                <a class="hit" class:on={now === f} href={formatRoute(f.to)} data-testid="find">
                  <span>{#if f.hue !== undefined}<i class="dot" style:--c="var(--town{f.hue})"></i>{/if}<b>{f.name}</b> <span class="dim">{f.more}</span></span>
                  <span class="dim"><Rich text={f.why} /></span>
                </a>
              {/each}
            </div>
          </section>
        {/each}
      </div>
      {#if finds.nights.length && life}
        <aside>
          <h2>{w.search.when}</h2>
          {#each years as y (y)}
            {@const nights = finds.nights.filter((n) => yearOf(n.day) === y)}
            <p class:dim={!nights.length}><span class="num">{y}</span>
              <svg viewBox="0 0 366 16" preserveAspectRatio="none" aria-hidden="true">{#each nights as n (n.day)}<path d="M{yearColumn(n.day) + 0.5} 0v16" stroke="var(--town{life.towns[n.town]?.hue})" stroke-width="1.4" />{/each}</svg>
              <span class="num">{nights.length ? count(nights.length) : ''}</span></p>
          {/each}
          <p class="text dim">{w.search.whenText}</p>
        </aside>
      {/if}
    </div>
  {/if}
</div>

<style>
  .phone {
    display: none;
  }

  section > div {
    display: grid;
    gap: var(--s4);
  }

  .hit {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s24);
    padding: var(--s8) var(--s12);
    border-radius: var(--r);
  }

  .hit:hover {
    background: var(--press);
  }

  .hit.on {
    background: var(--sheet);
    box-shadow: var(--shadow);
  }

  .hit .dot {
    margin-inline-end: var(--s8);
  }

  .hit > :last-child :global(b) {
    color: var(--text);
  }

  aside p:not(.text) {
    display: grid;
    grid-template-columns: 48px 1fr 40px;
    align-items: center;
    height: 28px;
  }

  aside p > :last-child {
    text-align: end;
  }

  aside .text {
    margin-top: var(--s12);
  }

  aside h2 {
    margin: var(--s8) 0;
  }

  svg {
    width: 100%;
    height: 16px;
    border-radius: 2px;
    background: var(--press);
  }

  @media (max-width: 700px) {
    .phone {
      display: flex;
      margin-bottom: var(--s16);
    }

    .hit {
      display: block;
      padding: var(--s8) 0;
    }

    .hit.on {
      background: none;
      box-shadow: none;
    }

    .hit > span {
      display: block;
    }

    aside {
      display: none;
    }
  }
</style>
