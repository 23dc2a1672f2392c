import { expect, test } from 'vitest'
import { readJson } from './json'

test('a long run of combining marks is cut, and ordinary ones stay', async () => {
  const body = { title: 'Vie\u0323\u0302t', text: `Z${'\u0301'.repeat(400_000)}!` }

  expect(await readJson(Response.json(body))).toEqual({ title: body.title, text: `Z${'\u0301'.repeat(30)}…!` })
})
