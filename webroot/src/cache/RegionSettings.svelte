<script lang="ts">
  import { LEVELS, type Region, type RegionSettings } from '../api/cache'
  import { policyOption, regionName, ttlChoices } from '../logic/cache'
  import Switch from '../parts/Switch.svelte'
  import { cache } from '../state/cache.svelte'
  import { w } from '../words'
  import BoundForm from './BoundForm.svelte'

  /** The settings of a region; each change is made at once. */
  let { region, policies }: { region: Region; policies: string[] } = $props()
  const s = w.settings.cachePage
  const uid = $props.id()
  /** The region when the policy list was opened: its numbers must not change while somebody chooses. */
  let frozenRegion = $state.raw<Region | undefined>()

  const errorOf = (field: keyof RegionSettings) => cache.fieldErrors[`${region.name}.${field}`] ?? ''
  const change = (field: keyof RegionSettings, to: Partial<RegionSettings>) => void cache.change(region.name, field, to)
</script>

{#snippet complaint(field: keyof RegionSettings)}
  <p class="wrong" id="{uid}-{field}" role="alert">{errorOf(field)}</p>
{/snippet}

<fieldset>
  <legend class="visually-hidden">{s.settingsOf(regionName(region.name))}</legend>
  <div class="wide">
    <label for="{uid}-p">{s.policy}</label>
    <select id="{uid}-p" class="input num" value={region.policy} aria-describedby="{uid}-policy" onfocus={() => (frozenRegion = region)} onblur={() => (frozenRegion = undefined)} onchange={(e) => change('policy', { policy: e.currentTarget.value })} data-testid="policy">
      {#each policies as p (p)}<option value={p}>{policyOption(frozenRegion ?? region, p)}</option>{/each}
    </select>
    {@render complaint('policy')}
  </div>
  <BoundForm {region} />
  <div>
    <label for="{uid}-t">{s.keptFor}</label>
    <select id="{uid}-t" class="input" value={region.ttlSeconds ?? 0} aria-describedby="{uid}-ttlSeconds" onchange={(e) => change('ttlSeconds', { ttlSeconds: Number(e.currentTarget.value) || null })} data-testid="ttl">
      {#each ttlChoices(region.ttlSeconds) as [seconds, text] (seconds)}<option value={seconds}>{text}</option>{/each}
    </select>
    {@render complaint('ttlSeconds')}
  </div>
  <div class="wide">
    <label for="{uid}-l">{s.level}</label>
    <select id="{uid}-l" class="input" value={region.level} aria-describedby="{uid}-level {uid}-means" onchange={(e) => change('level', { level: e.currentTarget.value as Region['level'] })} data-testid="level">
      {#each LEVELS as l (l)}<option value={l}>{s.levels[l][0]}</option>{/each}
    </select>
    <p class="small dim" id="{uid}-means">{s.levels[region.level][1]}</p>
    {@render complaint('level')}
  </div>
  <div>
    <Switch name={s.keepInRedis} on={region.redis} describedby="{uid}-redis" onswitch={(redis) => change('redis', { redis })} testid="redis" />
    {@render complaint('redis')}
  </div>
  <div>
    <Switch name={s.warmAhead} on={region.warming} describedby="{uid}-warming" onswitch={(warming) => change('warming', { warming })} testid="warming" />
    {@render complaint('warming')}
  </div>
</fieldset>

<style>
  fieldset {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: var(--s12) var(--s16);
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }

  .wide {
    grid-column: 1 / -1;
  }

  label {
    display: block;
    margin-bottom: var(--s4);
    color: var(--dim);
    font: var(--t13);
  }

  .wide .small {
    margin-top: var(--s4);
  }
</style>
