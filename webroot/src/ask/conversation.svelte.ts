import { untrack } from 'svelte'
import { askModel, fetchAskStatus, toFault } from '../api/ask'
import { ApiError } from '../api/http'
import { applyEvent, buildHistory, endTurn, startTurn, type Turn } from '../logic/ask'
import { lake } from '../state/lake.svelte'
import { Polled } from '../state/polled.svelte'

/** The lake's language model, and what this account lets it read. */
export const askStatus = new Polled(fetchAskStatus)

/** The latest conversation with the language model. It outlives the search page, but exists only in this tab's memory. */
class Conversation {
  /** The search text to which it belongs. */
  topic = $state('')
  turns = $state.raw<Turn[]>([])
  #answeredQuestion = ''
  #stop = new AbortController()

  /** Replaces the conversation by an empty one. @param isAnswered whether the lake has answered the search text itself */
  reset(topic = '', isAnswered = false): void {
    this.stop()
    this.topic = topic
    this.turns = []
    this.#answeredQuestion = isAnswered ? topic : ''
  }

  /** Adds a turn, and sends its question to the model. */
  async ask(question: string): Promise<void> {
    if (!askStatus.latest) return
    this.stop()
    const { signal } = (this.#stop = new AbortController())
    const turn = startTurn(question, askStatus.latest)
    const history = buildHistory(this.#answeredQuestion, this.turns, turn)
    this.turns = [...this.turns, turn]
    try {
      await askModel(question, history, signal, (event) => signal.aborted || this.#changeLast((last) => applyEvent(last, event)))
    } catch (e) {
      if (signal.aborted) return
      this.#changeLast((last) => endTurn(last, toFault(e)))
      if (e instanceof ApiError && e.status === 401) return lake.report(e)
    }
    // The model or the consent may have changed in another browser.
    if (this.turns.at(-1)?.fault?.code) await askStatus.load()
  }

  /** Asks the last question again, in place of its turn. */
  async retry(): Promise<void> {
    const last = this.turns.at(-1)
    this.turns = this.turns.slice(0, -1)
    if (last) await this.ask(last.question)
  }

  /** Closes the connection, which cancels the running question. */
  stop(): void {
    this.#stop.abort()
    this.#changeLast(endTurn)
  }

  #changeLast(change: (last: Turn) => Turn): void {
    this.turns = this.turns.map((turn, i) => (i === this.turns.length - 1 ? change(turn) : turn))
  }
}

export const conversation = new Conversation()

$effect.root(() => {
  $effect(() => {
    if (lake.status !== 'signed-out') return
    untrack(() => conversation.reset())
    askStatus.latest = undefined
  })
})
