import { ApiError } from '../api/http'
import { type DeletionChoices, readSelection, type Selection, type SelectionAction, startAction } from '../api/selections'
import { diary } from '../state/diary.svelte'
import { lake } from '../state/lake.svelte'
import { toasts } from '../state/toasts.svelte'
import { w } from '../words'

const POLL_MILLISECONDS = 300

/** An action outlasts a restart of the lake, so only a refusal ends the wait. */
async function follow(started: Selection, onprogress: (selection: Selection) => void): Promise<Selection> {
  let selection = started
  while (selection.status === 'running') {
    onprogress(selection)
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS))
    try {
      selection = await readSelection(selection.id)
    } catch (e) {
      if (e instanceof ApiError && e.status >= 400 && e.status < 500) throw e
    }
  }
  return selection
}

export const describeProgress = ({ action, status, done, total, error }: Selection): string =>
  !action || status === 'ready' ? w.selection.title(total) : [error, w.selection.progress[status](w.selection.verbs[action], done, total)].filter(Boolean).join(' ')

/** Runs an action to its end, reloads what the page shows, and says what happened. Resolves to nothing if it was refused. */
export async function runAction(id: string, action: SelectionAction, choices?: DeletionChoices, onprogress: (selection: Selection) => void = () => {}): Promise<Selection | undefined> {
  try {
    const running = startAction(id, action, choices).then((started) => follow(started, onprogress))
    await lake.holdReloads(running)
    const ended = await running
    if (ended.action !== action) return ended
    const text = [describeProgress(ended), ended.missing && w.selection.missing(ended.missing)].filter(Boolean).join(' ')
    if (ended.status === 'failed') toasts.error(text)
    else toasts.info(text, action === 'hide' && ended.hidden ? { label: w.items.undo, run: () => void runAction(id, 'restore') } : undefined)
    return ended
  } catch (e) {
    lake.report(e)
    return undefined
  } finally {
    diary.forget()
    void lake.refresh()
  }
}
