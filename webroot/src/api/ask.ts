import type { Schemas } from '../schema'
import { w } from '../words'
import { hereOn, today } from '../words/format'
import { translateTowns } from '../words/towns'
import { readEventData } from './event-stream'
import { ApiError, errorText, getJson, jsonRequest, putJson, send } from './http'

export type AskStatus = Schemas['AskStatus']
export type AskEvent = Schemas['AskEvent']
export type AskStep = Schemas['AskStep']
export type AskPart = Schemas['AskPart']
export type AskSource = Schemas['AskSource']
export type AskReply = Schemas['AskReply']
export type LanguageModel = Schemas['LanguageModel']
export type LanguageModelSettings = Schemas['LanguageModelSettings']
export type LanguageModelTest = Schemas['LanguageModelTest']

/** An earlier question and its reply. */
export interface Exchange {
  question: string
  reply: string
}

/** A failure. With a code, the detail is the lake's, and English. */
export interface Fault {
  code?: string | undefined
  detail: string
}

export const toFault = (e: unknown): Fault => ({ code: e instanceof ApiError ? e.code : undefined, detail: errorText(e) })

const remove = async (path: string): Promise<AskStatus> => (await (await send(path, { method: 'DELETE' })).json()) as AskStatus

export const fetchAskStatus = () => getJson<AskStatus>('/api/ask')

export const giveConsent = ({ url, model }: LanguageModel, kinds: string[]) => putJson<AskStatus>('/api/ask/consent', { url, model, kinds })

export const withdrawConsent = () => remove('/api/ask/consent')

export const saveLanguageModel = (settings: LanguageModelSettings) => putJson<AskStatus>('/api/ask/model', settings)

export const removeLanguageModel = () => remove('/api/ask/model')

export async function testLanguageModel(settings: LanguageModelSettings, signal: AbortSignal): Promise<LanguageModelTest> {
  return (await (await send('/api/ask/model/test', { ...jsonRequest('POST', settings), signal })).json()) as LanguageModelTest
}

/** Asks the model, and reports each event up to `reply` or `error`. Throws if the connection ends before that. */
export async function askModel(question: string, history: Exchange[], signal: AbortSignal, onevent: (event: AskEvent) => void): Promise<void> {
  const request = jsonRequest('POST', { question, history, zone: hereOn(today()).zone })
  const { body } = await send('/api/ask', { ...request, headers: { ...request.headers, accept: 'text/event-stream' }, signal })
  try {
    for await (const data of body ? readEventData(body) : []) {
      const event = translateTowns(JSON.parse(data) as AskEvent)
      onevent(event)
      if (event.type === 'reply' || event.type === 'error') return
    }
  } catch (e) {
    // The browser reports a broken connection as a TypeError.
    if (!(e instanceof TypeError)) throw e
  }
  throw new ApiError(0, w.ask.interrupted)
}
