import { expect, test } from 'vitest'
import { readEventData } from './event-stream'

const encode = (text: string) => new TextEncoder().encode(text)

async function readAll(...chunks: Uint8Array[]): Promise<string[]> {
  const body = new ReadableStream<Uint8Array>({
    start(stream) {
      for (const chunk of chunks) stream.enqueue(chunk)
      stream.close()
    },
  })
  const events: string[] = []
  for await (const data of readEventData(body)) events.push(data)
  return events
}

test.each(['\n', '\r\n', '\r'])('events are the same wherever the bytes are split, with the line end %j', async (end) => {
  const bytes = encode(['data: Zürich', 'data: 東京', '', ': keep-alive', '', 'event: reply', 'data:🏨', '', ''].join(end))
  const expected = ['Zürich\n東京', '🏨']
  for (let cut = 0; cut <= bytes.length; cut++) expect(await readAll(bytes.slice(0, cut), bytes.slice(cut)), `cut at ${cut}`).toEqual(expected)
  expect(await readAll(...[...bytes].map((byte) => Uint8Array.of(byte)))).toEqual(expected)
})

test('only one space after the colon is dropped, and other fields are no data', async () => {
  expect(await readAll(encode('data:  indented\n\ndatabase: no\nid: 1\n\ndata\ndata\n\n'))).toEqual([' indented', '\n'])
})

test('an event that was cut off is not delivered', async () => {
  expect(await readAll(encode('data: whole\n\ndata: {"type":"re'))).toEqual(['whole'])
  expect(await readAll(encode('data: no empty line\n'))).toEqual([])
})

test('an event is delivered before the stream ends, and a broken connection is thrown', async () => {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>()
  const [writer, events] = [writable.getWriter(), readEventData(readable)]
  void writer.write(encode('data: first\n\n'))
  expect((await events.next()).value).toBe('first')
  void writer.abort(new TypeError('network error'))
  await expect(events.next()).rejects.toThrow('network error')
})
