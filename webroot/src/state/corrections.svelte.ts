import { ApiError } from '../api/http'
import * as api from '../api/lake'
import type { Correction } from '../api/types'
import { w } from '../words'
import { diary } from './diary.svelte'
import { lake } from './lake.svelte'
import { toasts } from './toasts.svelte'

async function shown(): Promise<void> {
  diary.forget()
  await lake.refresh()
}

/** Corrects the life of the person, says so, and offers to take it back. Whether it worked. @param onrefused shows invalid input instead of a toast */
export async function correct(corrections: Correction[], said: string, onrefused?: (error: ApiError) => void): Promise<boolean> {
  try {
    const ids = await api.correct(corrections)
    await shown()
    toasts.info(said, { label: w.undo, run: () => void undo(ids) })
    return true
  } catch (e) {
    if (onrefused && e instanceof ApiError && e.status === 400) onrefused(e)
    else lake.report(e)
    return false
  }
}

/** Replaces corrections by others, and offers to undo that. The new ones are stored first, so that a failure loses nothing. */
export async function replace(before: { id: string; correction: Correction }[], after: Correction[], said: string): Promise<boolean> {
  try {
    const added: typeof before = []
    for (const correction of after) added.push(...(await api.correct([correction])).map((id) => ({ id, correction })))
    for (const { id } of before) await api.takeBack(id)
    await shown()
    toasts.info(said, { label: w.undo, run: () => void replace(added, before.map((made) => made.correction), w.undone) })
    return true
  } catch (e) {
    lake.report(e)
    return false
  }
}

async function undo(ids: string[]): Promise<void> {
  try {
    for (const id of ids.toReversed()) await api.takeBack(id)
    await shown()
    toasts.info(w.undone)
  } catch (e) {
    lake.report(e)
  }
}

/** Takes a correction back that was made earlier, says so, and offers to make it again. */
export async function takeBack(id: string, correction: Correction): Promise<void> {
  try {
    await api.takeBack(id)
    await shown()
    toasts.info(w.undone, { label: w.undo, run: () => void correct([correction], w.redone) })
  } catch (e) {
    lake.report(e)
  }
}
