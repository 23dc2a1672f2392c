<script lang="ts">
  import type { Warmer } from '../api/cache'
  import { percent, sourceDescription, sourceName } from '../logic/cache'
  import { count, decimal } from '../words/format'
  import Switch from '../parts/Switch.svelte'
  import { cache } from '../state/cache.svelte'
  import { w } from '../words'
  import ControlGroupChart from './ControlGroupChart.svelte'

  /** What is loaded ahead of requests, and whether that is worth it. */
  let { warmer }: { warmer: Warmer } = $props()
  const s = w.settings.cachePage
  const error = $derived(cache.fieldErrors['warmer'] ?? '')
</script>

<section aria-labelledby="warmer" data-testid="warmer">
  <h2 id="warmer">{s.warming}<span class="small dim" data-testid="warmer-status">{s.warmingStatus[warmer.status]}</span></h2>
  <div>
    <div class="head">
      <p lang="en">{warmer.sentence}</p>
      <Switch name={s.warmingSwitch} hideName on={warmer.status !== 'off'} describedby="warmer-wrong" onswitch={(on) => cache.switchWarming(on)} testid="warmer-switch" />
    </div>
    <p class="wrong" id="warmer-wrong" role="alert">{error}</p>
    <div class="two">
      <div class="work">
        <dl>
          <div><dt class="small dim">{s.useful}</dt><dd class="num">{percent(warmer.usefulShare)}</dd><dd class="small dim num">{warmer.loads ? s.usefulText(warmer.useful, warmer.loads, warmer.late) : s.usefulNone}</dd></div>
          <div><dt class="small dim">{s.foresight}</dt><dd class="num">{warmer.auc === null ? '–' : decimal(warmer.auc, 3)}</dd><dd class="small dim">{s.foresightText}</dd></div>
          <div><dt class="small dim">{s.budget}</dt><dd class="num">{warmer.budget.perMinute ? count(warmer.budget.left) : '–'}</dd><dd class="small dim num">{warmer.budget.perMinute ? s.budgetOf(warmer.budget.perMinute) : ''}</dd></div>
        </dl>
        {#if warmer.sources.length}
          <div class="scroll">
            <table class="facts num">
              <caption class="visually-hidden">{s.why}</caption>
              <thead class="small dim"><tr>{#each s.whyColumns as column (column)}<th scope="col">{column}</th>{/each}</tr></thead>
              <tbody>
                {#each warmer.sources as source (source.source)}
                  <tr class={{ dim: source.off }}>
                    <th scope="row">{sourceName(source.source)}{source.off ? ` (${s.rests})` : ''}<span class="small dim">{source.off ? s.didNotPay : sourceDescription(source.source)}</span></th>
                    <td>{count(source.loads)}</td>
                    <td>{source.loads ? percent(source.useful / source.loads) : '–'}</td>
                    <td>{percent(source.threshold)}</td>
                  </tr>
                {/each}
              </tbody>
            </table>
          </div>
        {/if}
      </div>
      <ControlGroupChart control={warmer.control} />
    </div>
  </div>
</section>

<style>
  h2 span,
  th span {
    display: block;
  }

  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s16);
    min-height: 48px;
  }

  .two {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(380px, 100%), 1fr));
    gap: var(--s24) var(--s64);
    padding: var(--s12) 0 var(--s24);
  }

  .work {
    display: grid;
    align-content: start;
    gap: var(--s16);
    min-width: 0;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: var(--s12);
  }

  .scroll {
    overflow-x: auto;
  }

  .facts :is(th, td) {
    padding-inline-start: var(--s12);
    text-align: end;
    vertical-align: top;
  }

  .facts th:first-child {
    padding-inline-start: 0;
    text-align: start;
  }
</style>
