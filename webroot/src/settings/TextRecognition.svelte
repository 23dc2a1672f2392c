<script lang="ts">
  import { onMount } from 'svelte'
  import { readStatus, setOcr } from '../api/documents'
  import { nameLanguage } from '../logic/documents'
  import Switch from '../parts/Switch.svelte'
  import { lake } from '../state/lake.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** The switch for OCR, with its languages and progress. It scrolls into view when it becomes the target of a link. */
  let { isTarget }: { isTarget: boolean } = $props()

  const MAX_LANGUAGES = 4
  const s = w.documents.ocr
  const id = $props.id()
  const status = new Polled(readStatus, 3000)
  let line = $state<HTMLElement>()

  onMount(() => status.poll())
  $effect(() => {
    if (isTarget) line?.scrollIntoView({ block: 'center' })
  })

  const save = (on: boolean, languages?: string[]) => setOcr(on, languages).then((changed) => status.set(changed), (e: unknown) => lake.report(e))
</script>

<Section title={w.pages.documents}>
  {#if status.latest}
    {const { ocr, missingTools } = $derived(status.latest)}
    {const isMissing = $derived(missingTools.includes('tesseract-ocr'))}
    {const total = $derived(ocr.pagesDone + ocr.pagesLeft)}
    {const chosen = $derived(ocr.languages.filter((code) => ocr.installedLanguages.includes(code)))}
    <div class="line" bind:this={line} data-testid="ocr">
      <div>
        <p>{s.name} <span class="dim" {id}>{s.about}</span></p>
        {#if isMissing}
          <p class="small">{s.missing}</p>
        {:else if ocr.enabled && total}
          <p class="small dim num">{s.progress(ocr.pagesDone, total)} {ocr.pagesLeft && ocr.secondsLeft !== null ? w.add.left(ocr.secondsLeft) : ''}</p>
          {#if ocr.pagesLeft}
            <div class="progress" role="progressbar" aria-label={s.name} aria-valuemin={0} aria-valuemax={total} aria-valuenow={ocr.pagesDone}><i style:width="{(100 * ocr.pagesDone) / total}%"></i></div>
          {/if}
        {:else if ocr.pagesLeft}
          <p class="small dim">{s.waiting(ocr.pagesLeft)}</p>
        {/if}
      </div>
      {#if !isMissing || ocr.enabled}<Switch name={s.name} hideName on={ocr.enabled} onswitch={save} describedby={id} />{/if}
    </div>
    {#if !isMissing}
      <div class="line">
        <div role="group" aria-labelledby="{id}-languages">
          <p id="{id}-languages">{s.languages}</p>
          <p class="actions">
            {#each ocr.installedLanguages as code (code)}
              {const next = $derived(chosen.includes(code) ? chosen.filter((other) => other !== code) : [...chosen, code])}
              <button class="chip" aria-pressed={chosen.includes(code)} disabled={!next.length || next.length > MAX_LANGUAGES} onclick={() => save(ocr.enabled, next)}>{nameLanguage(code)}</button>
            {/each}
          </p>
          <p class="small dim">{s.moreLanguages}</p>
        </div>
      </div>
    {/if}
  {:else}
    <p class={['line', { wrong: !!status.error }]}>{status.error}</p>
  {/if}
</Section>

<style>
  .line > div {
    flex: 1;
    padding: var(--s8) 0;
  }

  .actions {
    margin: var(--s4) 0;
  }

  .chip:disabled {
    cursor: default;
  }

  .chip[aria-pressed='false']:disabled {
    border-style: dashed;
    color: var(--dim);
  }
</style>
