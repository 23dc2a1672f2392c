import { expect, test } from 'vitest'
import type { AskEvent, AskPart, AskSource, AskStatus, AskStep } from '../api/ask'
import { applyEvent, buildHistory, describeArguments, describeProgress, endTurn, findHost, looksLikeQuestion, routeSource, startTurn, type Turn } from './ask'
import { formatRoute } from './url'

const MODEL = { url: 'http://localhost:11434/v1', model: 'small', location: 'machine', contextTokens: 8192, key: 'none' } as const
const STATUS: AskStatus = { model: MODEL, kinds: ['mail', 'places'], consentExpired: false }
const NEXT = startTurn('And then?', STATUS)

const step = (number: number, state: AskStep['state'], given: AskStep['arguments'] = {}): AskStep => ({ number, tool: 'search', arguments: given, state })
const draft = (text: string): AskEvent => ({ type: 'draft', parts: [{ text }] })
const play = (...events: AskEvent[]): Turn => events.reduce(applyEvent, NEXT)

function reply(parts: AskPart[], steps: AskStep[] = []): AskEvent {
  const usage = { requests: 1, inputTokens: 1, outputTokens: 1 }
  return { type: 'reply', reply: { model: 'small', text: parts.map(({ text }) => text).join(''), parts, sources: [], declined: false, steps, usage } }
}

const replied = (question: string, ...parts: AskPart[]): Turn => applyEvent(startTurn(question, STATUS), reply(parts))

test('steps keep their order when they end in another one', () => {
  const steps = [step(1, 'running'), step(2, 'running'), step(2, 'failed'), step(1, 'done')]
  expect(play(...steps.map((each): AskEvent => ({ type: 'step', step: each }))).steps).toEqual([step(1, 'done'), step(2, 'failed')])
})

test('a draft replaces the one before, a step discards it, and the reply is final', () => {
  expect(play(draft('Let'), draft('Let me look')).parts).toEqual([{ text: 'Let me look' }])
  expect(play(draft('Let me look'), { type: 'step', step: step(1, 'running') }).parts).toEqual([])
  const turn = play(draft('The'), reply([{ text: 'The Park Hotel.' }], [step(1, 'done')]), draft('Late'))
  expect(turn).toMatchObject({ state: 'replied', parts: [{ text: 'The Park Hotel.' }], steps: [step(1, 'done')] })
  expect(endTurn(turn)).toBe(turn)
})

test('an error or a stop drops the draft and keeps the steps', () => {
  const running = play({ type: 'step', step: step(1, 'done') }, draft('You were not'))
  expect(applyEvent(running, { type: 'error', code: 'llm-timeout', detail: 'Too slow.' }))
    .toMatchObject({ state: 'failed', parts: [], steps: [step(1, 'done')], fault: { code: 'llm-timeout', detail: 'Too slow.' } })
  expect(applyEvent(endTurn(running), draft('You were not there'))).toMatchObject({ state: 'stopped', parts: [], steps: [step(1, 'done')] })
})

test('the progress changes with the phase, and not with each draft or the end of a step', () => {
  const events: AskEvent[] = [{ type: 'waiting', seconds: 2 }, { type: 'step', step: step(1, 'running') }, { type: 'step', step: step(1, 'done') }, draft('A'), draft('A b'), reply([])]
  const sentences = Array.from({ length: events.length + 1 }, (_, i) => describeProgress(play(...events.slice(0, i))))
  expect(sentences.filter((sentence, i) => sentence !== sentences[i - 1])).toEqual([
    'Waiting for the model…', 'The model’s server is busy. Trying again in 2 seconds…', 'The model is reading the result of step 1…', 'The model is writing…', 'The model has replied.',
  ])
})

test('the history begins with a question that the lake has answered, and has only replies with a text, without citations', () => {
  const opening = { question: 'where was I', reply: 'The lake has answered this question itself. Its answer is not included here.' }
  const earlier = [
    replied('Which hotel?', { text: 'The Park Hotel' }, { text: '[1]', source: 1 }, { text: '[?]', mark: 'citation' }, { text: ', room ' }, { text: '12', mark: 'number' }),
    replied('Declined?', { text: ' ' }),
    endTurn(play(draft('Stopped'))),
    play(draft('Failed'), { type: 'error', code: 'llm-failed', detail: '' }),
  ]
  expect(buildHistory(opening.question, earlier, NEXT)).toEqual([opening, { question: 'Which hotel?', reply: 'The Park Hotel, room 12' }])
})

test('the history has the last ten turns, cut to the lengths that the lake accepts', () => {
  const earlier = Array.from({ length: 12 }, (_, i) => replied(`Q${i}`, { text: `${'x'.repeat(7999)}🏨` }))
  const history = buildHistory('first', earlier, NEXT)
  expect(history.map(({ question }) => question).join(' ')).toBe('Q2 Q3 Q4 Q5 Q6 Q7 Q8 Q9 Q10 Q11')
  expect(history[0]?.reply).toBe('x'.repeat(7999))
})

test('a reply is not passed on to another model, or after the kinds have changed', () => {
  const earlier = [replied('Where?', { text: 'In Tokyo.' })]
  expect(buildHistory('', earlier, NEXT)).toHaveLength(1)
  expect(buildHistory('', earlier, startTurn('When?', { ...STATUS, kinds: ['mail'] }))).toEqual([])
  expect(buildHistory('', earlier, startTurn('When?', { ...STATUS, model: { ...MODEL, url: 'https://example.org/v1' } }))).toEqual([])
})

test('a step shows its main arguments, whatever the model has sent', () => {
  expect(describeArguments(step(1, 'done', { limit: 5, kinds: ['mail', 'chats'], query: 'hotel', from: '2019-01-01', to: '2019-12-31' }))).toBe('“hotel” · Emails, Chats · 2019-01-01 – 2019-12-31')
  expect(describeArguments(step(1, 'failed', { query: { nested: true }, kinds: null, year: 2019, to: '2020', place: 'x'.repeat(500) }))).toBe(`${'x'.repeat(80)}… · 2019 · – 2020`)
})

test('keywords are no question', () => {
  expect(['Which hotel did I book', 'wo ist mein Pass', 'hotel in Tokyo? '].filter(looksLikeQuestion)).toHaveLength(3)
  expect(['hotel tokyo', 'the who', 'who', 'whatsapp backup 2019', 'wolfsburg hotel mai', '?', ''].filter(looksLikeQuestion)).toEqual([])
})

test('a record opens over the search, and other sources on their pages', () => {
  const link = (type: AskSource['type'], id: string, kind = '') => formatRoute(routeSource({ number: 1, type, id, kind, title: '' }, { page: 'search', find: 'x' }))
  expect([link('record', 'a', 'message'), link('record', 'a', 'media'), link('record', 'a', 'document')]).toEqual(['#/search?find=x&record=a', '#/search?find=x&photo=a', '#/search?find=x&document=a'])
  expect([link('place', 'p'), link('person', 'a/b'), link('trip', '2019-04-13')]).toEqual(['#/place/p', '#/people/a%2Fb', '#/trip/2019-04-13'])
})

test('the host of an address has its port', () => {
  expect(['http://localhost:11434/v1', 'https://example.org', 'http://[::1]:8081/v1'].map(findHost)).toEqual(['localhost:11434', 'example.org', '[::1]:8081'])
})
