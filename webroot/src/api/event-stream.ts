/**
 * Reads the data of each server-sent event, as the HTML standard defines it. `EventSource` can send neither a body nor a
 * header. A chunk may end anywhere, also inside a character, and an event without its closing empty line is dropped.
 */
export async function* readEventData(body: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const reader = body.getReader()
  const decoder = new TextDecoder()
  let rest = ''
  let endedInReturn = false
  let data: string[] = []
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const text = decoder.decode(chunk.value, { stream: true })
    if (!text) continue
    const lines = (rest + (endedInReturn ? text.replace(/^\n/, '') : text)).split(/\r\n|\r|\n/)
    endedInReturn = text.endsWith('\r')
    rest = lines.pop() ?? ''
    for (const line of lines) {
      if (/^data(:|$)/.test(line)) data.push(line.replace(/^data:? ?/, ''))
      else if (!line && data.length) {
        yield data.join('\n')
        data = []
      }
    }
  }
}
