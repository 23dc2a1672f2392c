import type { AskEvent, AskPart, AskReply, AskSource, AskStatus, AskStep, Exchange, Fault } from '../api/ask'
import { w } from '../words'
import { kindName } from './kinds'
import { withOptions } from './search-route'
import type { Route } from './url'

/** One question to the language model, and what has arrived for it. */
export interface Turn {
  question: string
  model: string
  /** Identifies the model and the kinds that it was allowed to read. */
  consent: string
  state: 'running' | 'replied' | 'failed' | 'stopped'
  steps: AskStep[]
  /** The latest draft, or the reply. */
  parts: AskPart[]
  /** Set while the model's server is busy. */
  waitSeconds?: number | undefined
  reply?: AskReply
  fault?: Fault
}

export const MAX_QUESTION_LENGTH = 1000
const MAX_REPLY_LENGTH = 8000
const MAX_HISTORY = 10
/** Stands for an exact answer, whose kind of data the model may not be allowed to read. */
const WITHHELD_ANSWER = 'The lake has answered this question itself. Its answer is not included here.'
/** The arguments that say most about a step, in the order in which they are shown. */
const MAIN_ARGUMENTS = ['query', 'subject', 'kind', 'kinds', 'sport', 'person', 'place', 'artist', 'title', 'time', 'date', 'year']
const MAX_ARGUMENT_LENGTH = 80
const QUESTION_START = /^(who|whom|whose|what|when|where|which|why|how|did|have i|was i|wer|wen|wem|was|wann|wo|wohin|woher|welche[mnrs]?|warum|wie|wieviele?|habe? ich|war ich|bin ich)\s+\S+\s+\S/i

/** Whether a search text reads as a question, and not as keywords. */
export const looksLikeQuestion = (text: string): boolean => /\p{L}.*[?？]$/u.test(text.trim()) || QUESTION_START.test(text.trim())

export const findHost = (url: string): string => /^\w+:\/\/([^/]+)/.exec(url)?.[1] ?? url

export function startTurn(question: string, { model, kinds }: AskStatus): Turn {
  return { question, model: model?.model ?? '', consent: JSON.stringify([model?.url, model?.model, kinds]), state: 'running', steps: [], parts: [] }
}

/** The turn after an event. One that has ended does not change any more. */
export function applyEvent(turn: Turn, event: AskEvent): Turn {
  if (turn.state !== 'running') return turn
  const next = { ...turn, waitSeconds: undefined }
  switch (event.type) {
    case 'step':
      return { ...next, parts: [], steps: [...turn.steps.filter(({ number }) => number !== event.step.number), event.step].sort((a, b) => a.number - b.number) }
    case 'draft':
      return { ...next, parts: event.parts }
    case 'waiting':
      return { ...next, waitSeconds: event.seconds }
    case 'reply':
      return { ...next, state: 'replied', reply: event.reply, model: event.reply.model, steps: event.reply.steps, parts: event.reply.parts }
    case 'error':
      return endTurn(turn, { code: event.code, detail: event.detail })
    default:
      return turn
  }
}

/** Ends a running turn without a reply: with a fault, or else because it was stopped. Half a sentence can mislead, so the draft goes. */
export function endTurn(turn: Turn, fault?: Fault): Turn {
  return turn.state === 'running' ? { ...turn, parts: [], waitSeconds: undefined, ...(fault ? { state: 'failed', fault } : { state: 'stopped' }) } : turn
}

const cut = (text: string, length: number): string => text.trim().slice(0, length).replace(/[\ud800-\udbff]$/, '')

/**
 * What the model is told of the conversation before `next`. A reply that was written under another consent is left out, because
 * it may have data that this model must not read. Citations are left out too: their numbers mean nothing in a new turn.
 *
 * @param answeredQuestion the search text if it has an exact answer, or else empty
 */
export function buildHistory(answeredQuestion: string, earlier: Turn[], next: Turn): Exchange[] {
  const exchanges = earlier
    .filter(({ state, consent }) => state === 'replied' && consent === next.consent)
    .map(({ question, parts }) => ({ question, reply: parts.filter(({ source, mark }) => !source && mark !== 'citation').map(({ text }) => text).join('') }))
  return [...(answeredQuestion ? [{ question: answeredQuestion, reply: WITHHELD_ANSWER }] : []), ...exchanges]
    .map(({ question, reply }) => ({ question: cut(question, MAX_QUESTION_LENGTH), reply: cut(reply, MAX_REPLY_LENGTH) }))
    .filter(({ reply }) => reply)
    .slice(-MAX_HISTORY)
}

/** The model chooses the arguments, so they may have any type and length. */
function describeArgument(name: string, value: unknown): string {
  const values = [value].flat().filter((item) => typeof item === 'string' || typeof item === 'number').map(String)
  const text = values.map((item) => (name === 'kinds' ? kindName(item) : item)).join(', ')
  const shown = text.length > MAX_ARGUMENT_LENGTH ? `${cut(text, MAX_ARGUMENT_LENGTH)}…` : text
  return shown && name === 'query' ? w.ask.quote(shown) : shown
}

/** The main arguments of a step, such as `“hotel” · Emails · 2019-01-01 – 2019-12-31`. */
export function describeArguments({ arguments: given }: AskStep): string {
  const period = ['from', 'to'].map((name) => describeArgument(name, given[name]))
  return [...MAIN_ARGUMENTS.map((name) => describeArgument(name, given[name])), period.some(Boolean) && period.join(' – ').trim()].filter(Boolean).join(' · ')
}

export const nameTool = ({ tool }: AskStep): string => w.ask.tools[tool] ?? tool

/** The state of a turn in a sentence. It does not change with each draft, so that a screen reader can announce it. */
export function describeProgress({ state, steps, parts, waitSeconds }: Turn): string {
  if (state !== 'running') return w.ask.progress[state]
  if (waitSeconds !== undefined) return w.ask.progress.waiting(waitSeconds)
  return parts.length ? w.ask.progress.writing : steps.length ? w.ask.progress.reading(steps.length) : w.ask.progress.thinking
}

/** Where a source opens. A record opens over the search, so that the conversation stays in view. */
export function routeSource({ type, id, kind }: AskSource, search: Route): Route {
  if (type !== 'record') return { page: type === 'person' ? 'people' : type, id }
  if (kind === 'media') return { ...search, photo: id }
  return kind === 'document' ? { ...search, document: { id } } : withOptions(search, { record: id })
}
