import { accountStorage } from '../api/http'
import * as api from '../api/lake'
import type { ImportId, Kind } from '../api/types'
import { kindName } from '../logic/kinds'
import { w } from '../words'
import { imports } from './imports.svelte'
import { lake } from './lake.svelte'
import { toasts } from './toasts.svelte'

const KEY = 'lake-without'

function kept(): string[] {
  try {
    const names = JSON.parse(accountStorage.getItem(KEY) ?? '[]') as string[]
    // The first releases stored both as one kind.
    return names.flatMap((name) => (name === 'calendar' ? ['appointments', 'contacts'] : [name]))
  } catch {
    return []
  }
}

/** The kinds of data, such as mail: which of them new files may bring, and how they leave the lake again. */
class Kinds {
  all = $state.raw<Kind[]>([])
  /** What new files do not bring. This browser remembers it. */
  without = $state.raw<string[]>(kept())
  /** Whether the person is choosing now. Files that have arrived are not read until then. */
  choosing = $state(false)

  async load(): Promise<void> {
    if (!this.all.length) this.all = await api.kinds()
  }

  want(name: string, on: boolean): void {
    this.without = on ? this.without.filter((o) => o !== name) : [...this.without, name]
    accountStorage.setItem(KEY, JSON.stringify(this.without))
  }

  /** Removes what one import says of a kind, or all of them, and offers to read it again. */
  async remove(name: string, id?: ImportId, attachments = false): Promise<void> {
    try {
      const { removed, imports: had } = await api.removeKind(name, id, attachments)
      await lake.refresh()
      toasts.info(w.add.removedKind(kindName(name), removed), had.length ? { label: w.undo, run: () => void this.readAgain(name, had) } : undefined)
    } catch (e) {
      lake.report(e)
    }
  }

  /** Reads the files of imports again, for what was left out or removed. */
  async readAgain(name: string, ids: ImportId[]): Promise<void> {
    try {
      for (const id of ids) await imports.readAgain(id, false, [name])
    } catch (e) {
      lake.report(e)
    }
  }
}

export const kinds = new Kinds()
