import * as api from '../api/chats'
import { ApiError } from '../api/http'
import { extended, messageDay } from '../logic/chats'
import { isoOf } from '../words/format'
import { failureText } from '../mail/loaded.svelte'
import { toasts } from '../state/toasts.svelte'
import type { Scroller } from './scroller'

const PAGE_SIZE = 80
/** The most messages that are in the document at once. */
const MOST = 400

const isGone = (e: unknown): boolean => e instanceof ApiError && e.code === 'chat-message-unknown'

/** The consecutive messages of a conversation around the visible ones. One request runs at a time. */
export class MessageWindow {
  page = $state.raw<api.MessagePage | undefined>()
  error = $state('')
  isBusy = $state(false)
  readonly #id: string
  readonly #scroller: Scroller
  #stop = new AbortController()
  /** The jump that has not arrived yet. */
  #pending: (() => void) | undefined

  constructor(id: string, scroller: Scroller) {
    this.#id = id
    this.#scroller = scroller
  }

  /** The first message that is visible. */
  get top(): api.Message | undefined {
    const id = this.#scroller.topId
    return this.page?.messages.find((message) => message.id === id)
  }

  /** Jumps to a message, a date or the end. If the message no longer exists, it says so and shows the end. */
  open(position: api.Position, align: 'start' | 'center' = 'start'): void {
    this.#pending = () => this.open(position, align)
    void this.#run(async (load) => {
      const page = await load(position, 2 * PAGE_SIZE).catch((e: unknown) => {
        if (!isGone(e)) throw e
        toasts.info(failureText(e))
        return load({}, PAGE_SIZE)
      })
      this.#pending = undefined
      this.#scroller.jump(() => (this.page = page), page.focus, align)
    })
  }

  /** Loads the visible messages again, and stays with them, or at the end. */
  refresh = (): void => {
    if (this.#pending) return this.#pending()
    const top = this.top
    if (!top || (this.#scroller.isAtEnd && !this.page?.later)) return this.open({})
    void this.#run(async (load) => {
      const page = await load({ around: top.id }, MOST).catch((e: unknown) => {
        if (!isGone(e)) throw e
        return load({ date: isoOf(messageDay(top)) }, MOST)
      })
      this.#scroller.keep(() => (this.page = page), page.focus)
    })
  }

  /** Loads another page if the reader is near an end of the window. */
  fill = (): void => {
    const shown = this.page
    if (!shown || this.isBusy || this.error) return
    const end = (['earlier', 'later'] as const).find((side) => shown[side] && this.#scroller.isNear(side))
    const edge = shown.messages.at(end === 'earlier' ? 0 : -1)
    if (!end || !edge) return
    void this.#run(async (load) => {
      const page = await load(end === 'earlier' ? { before: edge.id } : { after: edge.id }, PAGE_SIZE).catch((e: unknown) => {
        if (!isGone(e)) throw e
      })
      if (!page) this.refresh()
      // The reader may have turned to the messages that would be dropped.
      else if (this.#scroller.isNear(end)) this.#scroller.keep(() => (this.page = extended(shown, page, end, MOST)), edge.id)
    })
  }

  close(): void {
    this.#stop.abort()
  }

  async #run(work: (load: (position: api.Position, limit: number) => Promise<api.MessagePage>) => Promise<void>): Promise<void> {
    this.#stop.abort()
    const { signal } = (this.#stop = new AbortController())
    this.isBusy = true
    this.error = ''
    try {
      await work(async (position, limit) => {
        const page = await api.messages(this.#id, position, limit, signal)
        signal.throwIfAborted()
        return page
      })
    } catch (e) {
      if (!signal.aborted) this.error = failureText(e)
    }
    if (signal.aborted) return
    this.isBusy = false
    this.fill()
  }
}
