import { expect, test, vi } from 'vitest'
import { loadFile } from './download'

/** The path is the body of the response, with MARK in place of the end mark. */
vi.mock('./http', () => ({
  ApiError: Error,
  send: (path: string, { headers }: { headers: Record<string, string> }) =>
    Promise.resolve(new Response(path.replace('MARK', headers['Lake-End-Mark'] ?? ''), { headers: { ...headers, 'content-type': 'text/csv' } })),
}))

test('a complete file loses its mark and keeps its type', async () => {
  const file = await loadFile('a,bMARK')
  expect([await file.text(), file.type]).toEqual(['a,b', 'text/csv'])
})

test('a file that ends before its mark is refused', async () => {
  await expect(loadFile('a,b')).rejects.toThrow()
})
