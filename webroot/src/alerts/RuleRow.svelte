<script lang="ts">
  import { type AlertRule, changeRule, checkAlerts } from '../api/alerts'
  import { count } from '../words/format'
  import Switch from '../parts/Switch.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { change } from './alerts.svelte'

  /** A rule with its switch and threshold. The threshold is saved on Enter, or when the field is left. */
  let { rule }: { rule: AlertRule } = $props()
  const s = w.settings.alerts
  const id = $props.id()
  const words = $derived(s.rules[rule.rule])
  /** What was typed and is not saved; a reload does not replace it. */
  let draft = $state<string | undefined>()
  let invalid = $state(false)

  const save = (values: Parameters<typeof changeRule>[1]) => change(() => changeRule(rule.rule, values).then(checkAlerts))

  async function saveThreshold(text: string) {
    const threshold = Number(text)
    invalid = !/^\d+$/.test(text.trim()) || threshold < rule.min || threshold > rule.max
    if (invalid || !(await save({ threshold }))) return
    if (draft === text) draft = undefined
    toasts.info(s.saved(words.name))
  }

  function reset() {
    draft = undefined
    void saveThreshold(String(rule.default))
  }
</script>

<div class="rule" data-testid="rule-{rule.rule}">
  <div>
    <p>{words.name}</p>
    <p class="dim small" id="{id}-when">
      {words.when}
      {#if rule.threshold !== rule.default}<button class="link" onclick={reset}>{s.reset(count(rule.default))}</button>{/if}
    </p>
    <p class="wrong" id="{id}-error" role="alert">{invalid ? s.invalid(draft ?? '', count(rule.min), count(rule.max)) : ''}</p>
  </div>
  <label>
    <input
      class="input num"
      inputmode="numeric"
      value={draft ?? rule.threshold}
      aria-label={s.threshold(words.name, s.units[rule.unit])}
      aria-describedby="{id}-when {id}-error"
      aria-invalid={invalid}
      oninput={(e) => (draft = e.currentTarget.value)}
      onchange={(e) => saveThreshold(e.currentTarget.value)}
    />
    <span class="dim">{(Number(draft ?? rule.threshold) === 1 ? s.singularUnits : s.units)[rule.unit]}</span>
  </label>
  <Switch name={words.name} hideName on={rule.enabled} onswitch={(enabled) => save({ enabled })} />
</div>

<style>
  .rule {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: center;
    gap: var(--s4) var(--s16);
    padding: var(--s8) 0;
  }

  label {
    display: grid;
    grid-template-columns: 88px 72px;
    align-items: center;
    gap: var(--s8);
  }

  input {
    text-align: end;
  }

  @media (max-width: 700px) {
    .rule {
      grid-template-columns: minmax(0, 1fr) auto;
    }

    .rule > div {
      grid-column: 1 / -1;
    }
  }
</style>
