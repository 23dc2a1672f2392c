import { w } from '../words'

export interface Toast {
  id: number
  kind: 'info' | 'error'
  text: string
  action?: { label: string; run: () => void } | undefined
}

const DURATION = 6000
/** For those that offer to take something back. */
const LONG_DURATION = 15_000
const UNDO_STEPS = 50

/** Short messages at the bottom of the page. Errors stay until they are dismissed, others as long as somebody points at them. */
class Toasts {
  list = $state<Toast[]>([])
  #next = 1
  #timers = new Map<number, ReturnType<typeof setTimeout>>()
  /** The actions that have not been run yet, the latest last. */
  #undoable: NonNullable<Toast['action']>[] = []

  /** Says that something is done. The action may take it back. */
  info(text: string, action?: Toast['action']): void {
    const once: Toast['action'] = action && {
      label: action.label,
      run: () => {
        this.#undoable = this.#undoable.filter((other) => other !== once)
        this.dismiss(id)
        action.run()
      },
    }
    const id = this.#add({ kind: 'info', text, action: once })
    if (once) this.#undoable = [...this.#undoable.slice(1 - UNDO_STEPS), once]
    this.release(id)
  }

  /** Runs the latest action that has not been run, also when its message is gone. */
  undo(): void {
    const latest = this.#undoable.at(-1)
    if (latest) return latest.run()
    this.withdraw(w.nothingToUndo)
    this.info(w.nothingToUndo)
  }

  error(text: string, action?: Toast['action']): void {
    if (this.list.some((t) => t.text === text)) return
    this.#add({ kind: 'error', text, action })
  }

  /** Removes the message with this text, once what it is about is no longer shown. */
  withdraw(text: string): void {
    for (const t of this.list) if (t.text === text) this.dismiss(t.id)
  }

  dismiss(id: number): void {
    this.hold(id)
    this.list = this.list.filter((t) => t.id !== id)
  }

  /** Keeps a message while somebody reads it. */
  hold(id: number): void {
    clearTimeout(this.#timers.get(id))
    this.#timers.delete(id)
  }

  /** Lets a message go after a while, unless it is an error. */
  release(id: number): void {
    const toast = this.list.find((t) => t.id === id)
    if (toast?.kind !== 'info') return
    this.hold(id)
    this.#timers.set(id, setTimeout(() => this.dismiss(id), toast.action ? LONG_DURATION : DURATION))
  }

  #add(t: Omit<Toast, 'id'>): number {
    const id = this.#next++
    this.list = [...this.list.slice(-2), { ...t, id }]
    return id
  }
}

export const toasts = new Toasts()
