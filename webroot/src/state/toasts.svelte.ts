export interface Toast {
  id: number
  kind: 'info' | 'error'
  text: string
  action?: { label: string; run: () => void } | undefined
}

const DURATION = 6000
/** For those that offer to take something back. */
const LONG_DURATION = 15_000

/** Short messages at the bottom of the page. Errors stay until they are dismissed, others as long as somebody points at them. */
class Toasts {
  list = $state<Toast[]>([])
  #next = 1
  #timers = new Map<number, ReturnType<typeof setTimeout>>()
  #latest: Toast['action']

  /** Says that something is done. The action may take it back. */
  info(text: string, action?: Toast['action']): void {
    const once = action && {
      label: action.label,
      run: () => {
        this.#latest = undefined
        action.run()
      },
    }
    this.#latest = once ?? this.#latest
    this.release(this.#add({ kind: 'info', text, action: once }))
  }

  /** Runs the action of the latest message, also when that is gone. */
  undo(): void {
    this.#latest?.run()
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
