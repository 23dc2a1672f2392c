import { ApiError, EditConflict } from '../api/http'
import * as api from '../api/lake'
import type { Correction } from '../api/types'
import { w } from '../words'
import { diary } from './diary.svelte'
import type { FormDraft, Values } from './form-draft.svelte'
import { lake } from './lake.svelte'
import { toasts } from './toasts.svelte'

interface Made {
  id: string
  correction: Correction
}

async function shown(): Promise<void> {
  diary.forget()
  await lake.refresh()
}

/** Reports a change that was made without a form. After a conflict, the page shows the new version. */
function reportFailure(e: unknown): void {
  if (e instanceof EditConflict) void shown()
  if (e instanceof ApiError && e.status === 0) toasts.error(w.drafts.notSaved(e.message))
  lake.report(e)
}

/** Stores corrections, says so, and offers to take them back. Throws if it fails. */
export async function storeCorrections(corrections: Correction[], said: string, key?: string): Promise<void> {
  if (!corrections.length) return shown()
  const ids = await api.correct(corrections, key)
  await shown()
  toasts.info(said, { label: w.undo, run: () => undo(ids) })
}

/** Corrects the life of the person, says so, and offers to take it back. Whether it worked. */
export async function correct(corrections: Correction[], said: string): Promise<boolean> {
  return storeCorrections(corrections, said).then(() => true, (e: unknown) => (reportFailure(e), false))
}

/** Does the same for a form, which shows any failure. @param list is called again after a conflict, and may return none */
export function saveCorrections<T extends Values>(draft: FormDraft<T>, list: () => Correction[], said: string, explain?: (refusal: ApiError) => string | undefined): Promise<boolean> {
  return draft.save((key) => storeCorrections(list(), said, key), explain)
}

/** Deletes a note, which erases all its texts. The undo therefore writes the last one again. Throws if it fails. */
export async function deleteNote(id: string, note: Correction, said: string): Promise<void> {
  const ids = await api.correct([{ ...note, text: '', seen: { text: note['text'] } }])
  await shown()
  toasts.info(said, { label: w.undo, run: () => undo(ids, [{ id, correction: { ...note, seen: { text: '' } } }]) })
}

/** Saves many corrections, whose undo takes one request instead of one each. Returns whether it worked. */
export async function correctBatch(corrections: Correction[], said: string): Promise<boolean> {
  try {
    const ids = await api.correct(corrections)
    await shown()
    const run = () => {
      const kept = ids.filter((id) => currentId(id) === id)
      undo([...kept.slice(0, 1), ...ids.filter((id) => currentId(id) !== id)], [], w.undone, api.takeBackBatch)
    }
    toasts.info(said, { label: w.undo, run: () => void lastUndo.then(run) })
    return true
  } catch (e) {
    reportFailure(e)
    return false
  }
}

/** Replaces corrections by others, and offers to undo that. The new ones are stored first, so that a failure loses nothing. */
export async function replace(before: Made[], after: Correction[], said: string): Promise<boolean> {
  try {
    const added: string[] = []
    for (const correction of after) added.push(...(await api.correct([correction])))
    for (const { id } of before) await api.takeBack(id)
    await shown()
    toasts.info(said, { label: w.undo, run: () => undo(added, before) })
    return true
  } catch (e) {
    reportFailure(e)
    return false
  }
}

/** A correction that an undo restores gets a new ID, which earlier undo steps must use. */
const newIds = new Map<string, string>()
const currentId = (id: string): string => (newIds.has(id) ? currentId(newIds.get(id) ?? '') : id)
let lastUndo = Promise.resolve()

/** Restores some corrections and takes others back, after all earlier undo steps have ended. */
function undo(added: string[], removed: Made[] = [], said = w.undone, remove = api.takeBack): void {
  lastUndo = lastUndo.then(async () => {
    try {
      for (const { id, correction } of removed) for (const newId of await api.correct([correction])) newIds.set(id, newId)
      for (const id of added.toReversed()) await remove(currentId(id))
      await shown()
      toasts.withdraw(said)
      toasts.info(said)
    } catch (e) {
      reportFailure(e)
    }
  })
}

/** Takes a correction back that was made earlier, says so, and offers to make it again. */
export async function takeBack(id: string, correction: Correction): Promise<void> {
  try {
    await api.takeBack(id)
    await shown()
    toasts.info(w.undone, { label: w.undo, run: () => undo([], [{ id, correction }], w.redone) })
  } catch (e) {
    reportFailure(e)
  }
}
