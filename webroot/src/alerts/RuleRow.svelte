<script lang="ts">
  import { untrack } from 'svelte'
  import { type AlertRule, changeRule, checkAlerts } from '../api/alerts'
  import { count } from '../words/format'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import Switch from '../parts/Switch.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { change, overview } from './alerts.svelte'

  /** A rule with its switch and threshold. The threshold is saved on Enter, or when the field is left. */
  let { rule }: { rule: AlertRule } = $props()
  const s = w.settings.alerts
  const id = $props.id()
  const words = $derived(s.rules[rule.rule])
  const draft = new FormDraft(`alert-rule:${untrack(() => rule.rule)}`, () => ({ threshold: String(rule.threshold) }), { read: ({ threshold }) => ({ threshold: String(threshold) }) })
  let invalid = $state(false)
  let submitted = ''

  const send = () => changeRule(rule.rule, { threshold: Number(draft.values.threshold), seen: { threshold: Number(draft.seen.threshold) } }).then(() => overview.load())

  async function saveThreshold(): Promise<void> {
    const text = (submitted = draft.values.threshold)
    invalid = !/^\d+$/.test(text.trim()) || Number(text) < rule.min || Number(text) > rule.max
    if (invalid || draft.isSaving) return
    const isSaved = await draft.save(send)
    if (draft.conflict) return overview.load()
    if (submitted !== text) return saveThreshold()
    if (!isSaved) return
    toasts.info(s.saved(words.name))
    await change(checkAlerts)
  }

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    void saveThreshold()
  }

  function reset() {
    draft.values.threshold = String(rule.default)
    void saveThreshold()
  }

  function onreplace() {
    if (!draft.isSaving && draft.leave()) invalid = false
  }
</script>

<form class="rule" {onsubmit} data-testid="rule-{rule.rule}">
  <div>
    <p>{words.name}</p>
    <p class="dim small" id="{id}-when">
      {words.when}
      {#if rule.threshold !== rule.default}<button type="button" class="link" onclick={reset}>{s.reset(count(rule.default))}</button>{/if}
    </p>
    <p class="wrong" id="{id}-error" role="alert">{invalid ? s.invalid(draft.values.threshold, count(rule.min), count(rule.max)) : ''}</p>
  </div>
  <label>
    <input
      class="input num"
      inputmode="numeric"
      bind:value={draft.values.threshold}
      aria-label={s.threshold(words.name, s.units[rule.unit])}
      aria-describedby="{id}-when {id}-error"
      aria-invalid={invalid}
      onchange={() => draft.conflict ?? saveThreshold()}
    />
    <span class="dim">{(Number(draft.values.threshold) === 1 ? s.singularUnits : s.units)[rule.unit]}</span>
  </label>
  <Switch name={words.name} hideName on={rule.enabled} onswitch={(enabled) => change(() => changeRule(rule.rule, { enabled }).then(checkAlerts))} />
  <div class="status"><SaveStatus {draft} {onreplace} /></div>
</form>

<style>
  .rule {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: center;
    gap: var(--s4) var(--s16);
    padding: var(--s8) 0;
  }

  .status {
    grid-column: 1 / -1;
  }

  .status:not(:has(*)) {
    display: none;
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
