<script lang="ts">
  import Licences from '../parts/Licences.svelte'
  import Mark from '../parts/Mark.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** What this is, which version, and whose works are in it. */
  const s = w.settings.aboutPage
  const SOURCES = [
    { what: s.sources.land, who: 'Natural Earth', terms: s.publicDomain, link: 'https://www.naturalearthdata.com/' },
    { what: s.sources.towns, who: 'GeoNames', terms: 'CC BY 4.0', link: 'https://www.geonames.org/' },
    { what: s.sources.zones, who: '© OpenStreetMap contributors', terms: 'ODbL', link: 'https://www.openstreetmap.org/copyright' },
    { what: s.sources.type, who: 'Inter, The Inter Project Authors', terms: 'OFL 1.1', link: 'https://rsms.me/inter/' },
    { what: s.sources.map, who: 'MapLibre GL JS', terms: 'BSD 3-Clause', link: 'https://maplibre.org/' },
    { what: s.sources.icons, who: 'Lucide', terms: 'ISC', link: 'https://lucide.dev/' },
  ]
</script>

<div class="page" data-idle="true">
  <h1 class="large"><Mark size={44} /><b>Datapunk Lake</b> <span class="num">{lake.session?.version ?? ''}</span></h1>
  <p class="lead">{s.text}</p>
  <div class="sections">
    <section>
      <h2>{s.works}</h2>
      <table class="facts">
        <tbody>
          {#each SOURCES as source (source.what)}
            <tr><th scope="row">{source.what}</th><td><a class="link" href={source.link} rel="noreferrer noopener" target="_blank">{source.who}</a></td><td class="dim">{source.terms}</td></tr>
          {/each}
        </tbody>
      </table>
    </section>
    <section>
      <h2>{s.libraries}</h2>
      <Licences />
    </section>
    {#if lake.session && !lake.session.open}
      <section>
        <h2>{w.settings.browsers}</h2>
        <div class="line out">
          <span>{lake.session.account.name}</span>
          <span><a class="button plain" href="#/sessions">{w.settings.show}</a><button class="button" onclick={() => lake.signOut()}>{w.settings.signOut}</button></span>
        </div>
      </section>
    {/if}
  </div>
</div>

<style>
  h1 {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s12);
  }

  h1 :global(svg) {
    color: var(--text);
  }

  .lead {
    max-width: 760px;
    margin: var(--s8) 0 var(--s24);
  }

  .sections {
    max-width: 960px;
  }

  .out {
    padding: 0;
  }

  .facts :is(th, td) {
    padding-inline-end: var(--s12);
  }

  @media (max-width: 700px) {
    tr {
      display: grid;
      grid-template-columns: 1fr auto;
      padding: var(--s8) 0;
    }

    tr + tr {
      border-top: 1px solid var(--line);
    }

    .facts tr > * {
      padding: 0;
      border: 0;
    }

    th {
      grid-column: 1 / -1;
      color: var(--dim);
    }
  }
</style>
