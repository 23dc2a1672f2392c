<script lang="ts">
  import type { ImportId, LedgerFile } from '../api/types'
  import { bytes, count, words } from '../words/format'
  import { foundText, problemOf, sourceName } from '../logic/handover'
  import { byCount, chosenOptions, fewerText, findInnerProblem, noteLanguage, noteText, offersOptions } from '../logic/ledger'
  import { w } from '../words'
  import ReadOptionsForm from './ReadOptionsForm.svelte'
  import RejectList from './RejectList.svelte'
  import StatementQuestion from './StatementQuestion.svelte'

  /** One file of an import: what was found in it, what was left out, and how that compares with the file. `onaccept`: takes a newer reading that found less. */
  let { id, file, name, onaccept }: { id: ImportId; file: LedgerFile; name: string; onaccept: () => void } = $props()
  const problem = $derived(problemOf(file))
  const inner = $derived(findInnerProblem(file))
  const note = $derived(inner?.reason ?? file.message)
  const tables = $derived([
    { title: w.add.fileHolds, rows: byCount(file.elements), isOwn: true },
    { title: w.add.lakeFound, rows: byCount(file.observations), isOwn: false },
  ])
</script>

<li>
  <p class="head">
    <span><b>{name}</b> <span class="dim">{bytes(file.bytes)}{file.read ? `, ${sourceName(file.format)}` : ''}</span></span>
    {#if !inner}<span class="dim num">{foundText([file]) || w.add.nothingInside}</span>{/if}
  </p>
  {#if problem && (file.partial || !file.message)}<p class="problem">{problem}</p>{/if}
  {#if note}<p class={problem && !file.partial ? 'problem' : 'dim'} lang={noteLanguage(note)}>{noteText(note)}</p>{/if}
  {#if !file.readAgain && chosenOptions(file).length}<p class="dim">{w.add.options.used(chosenOptions(file).map(([, value]) => w.add.options.orders[value] ?? w.add.options.marks[value] ?? value))}</p>{/if}
  {#if file.options?.['columns'] && !file.readAgain}
    <StatementQuestion {id} path={file.path} options={file.options} label={w.importFindings.statement.change} />
  {:else if offersOptions(file)}
    <ReadOptionsForm {id} {file} />
  {/if}
  {#if file.masked}<p class="dim" data-testid="masked">{w.add.masked(file.masked)}</p>{/if}
  {#if file.readAgain}<p class="dim">{w.add.newer}</p>{/if}
  {#if file.fewer.length}<p data-testid="fewer">{w.add.fewer(fewerText(file.fewer))} <button class="link" onclick={onaccept}>{w.add.takeFewer}</button></p>{/if}
  {#if file.rejected}<RejectList {id} {file} />{/if}
  {#if tables.some((t) => t.rows.length)}
    <details>
      <summary>{w.add.check}</summary>
      <div class="tables">
        {#each tables as t (t.title)}
          <div>
            <h3>{t.title}</h3>
            <dl>{#each t.rows as [key, n] (key)}<dt>{t.isOwn ? key : key === 'fix' ? w.fix.points : words(key)}</dt><dd class="num">{count(n)}</dd>{/each}</dl>
          </div>
        {/each}
      </div>
    </details>
  {/if}
</li>

<style>
  li {
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  .head {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
  }

  .head > :last-child {
    overflow-wrap: normal;
    text-align: end;
  }

  .problem {
    color: var(--bad);
  }

  summary {
    width: fit-content;
    list-style: none;
    color: var(--accent);
    font-weight: 560;
    cursor: pointer;
  }

  .tables {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(240px, 100%), 1fr));
    gap: var(--s8) var(--s40);
    padding: var(--s8) 0;
  }

  dl {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 0 var(--s16);
    font: var(--t13);
  }

  dd {
    text-align: end;
  }
</style>
