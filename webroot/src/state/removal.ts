import * as api from '../api/items'
import { w } from '../words'
import { diary } from './diary.svelte'
import { lake } from './lake.svelte'
import { toasts } from './toasts.svelte'

/** Runs a change of items, calls `ondone`, and reloads what the page shows. Resolves to whether it succeeded. */
export async function changeItems(change: Promise<unknown>, ondone?: () => void): Promise<boolean> {
  try {
    await lake.holdReloads(change)
  } catch (e) {
    lake.report(e)
    void lake.refresh()
    return false
  }
  ondone?.()
  diary.forget()
  await lake.refresh()
  return true
}

export async function restore(ids: string[], message = w.items.restored): Promise<void> {
  if (await changeItems(api.restoreItems(ids))) toasts.info(message)
}

export async function hide(ids: string[], ondone?: () => void): Promise<void> {
  if (await changeItems(api.hideItems(ids), ondone)) toasts.info(w.items.hidden, { label: w.items.undo, run: () => void restore(ids) })
}
