import { expect, test } from 'vitest'

/** The lowest layers of the page. Each may import only those before it. */
const LAYERS = ['schema', 'streets', 'words', 'api', 'logic']

const SOURCES = import.meta.glob<string>(['./{streets,words,api,logic}/*.ts', '!**/*.test.ts'], { query: '?raw', import: 'default', eager: true })

function findUpwardImports(path: string, source: string): string[] {
  const allowed = LAYERS.slice(0, LAYERS.findIndex((layer) => path.startsWith(`./${layer}/`)))
  const imported = [...source.matchAll(/(?:from|import)[ (]['"]\.\.\/([\w-]+)/g)].map(([, layer = '']) => layer)
  return imported.filter((layer) => !allowed.includes(layer)).map((layer) => `${path} imports ${layer}`)
}

test('no layer imports a higher one, not even its types', () => {
  expect(findUpwardImports('./words/en.ts', "import type { Mode } from '../api/types'")).toEqual(['./words/en.ts imports api'])
  expect(Object.keys(SOURCES)).toContain('./api/http.ts')
  expect(Object.entries(SOURCES).flatMap(([path, source]) => findUpwardImports(path, source))).toEqual([])
})
