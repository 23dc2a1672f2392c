/// <reference types="vitest/config" />
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { defineConfig, loadEnv, type Rolldown } from 'vite'
import { pageLicences } from './licences/page.js'

/** Where `npm run dev` finds a running lake. */
const lake = loadEnv('development', '.', 'LAKE_DEV_')['LAKE_DEV_API'] ?? 'http://127.0.0.1:8080'

/** A test that takes longer than this hangs. */
const testTimeout = 60_000 * Number(loadEnv('test', '.', 'LAKE_TEST_')['LAKE_TEST_TIMEOUT_FACTOR'] ?? 1)

const licences = pageLicences()

/** Whether the visitor of a share link needs a module: whether it is imported other than through the signed-in app. */
function isForVisitors(id: string, graph: Rolldown.ChunkingContext): boolean {
  const importers = new Set([id])
  for (const importer of importers) {
    const module = importer.endsWith('/src/signed-in.ts') ? null : graph.getModuleInfo(importer)
    if (module?.isEntry) return true
    for (const next of [...(module?.importers ?? []), ...(module?.dynamicImporters ?? [])]) importers.add(next)
  }
  return false
}

export default defineConfig({
  plugins: [svelte(), licences],
  base: './',
  build: {
    emptyOutDir: true,
    target: 'es2022',
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 1400,
    rolldownOptions: { output: { codeSplitting: { groups: [
      { name: 'maplibre', test: /node_modules\/maplibre-gl\// },
      // A browser asks the lake for six files at a time, so that many small ones would come late.
      // A chunk runs as a whole, and a visitor's browser must not run the state of the signed-in app.
      { name: (id, graph) => (isForVisitors(id, graph) ? 'common' : null), minShareCount: 2 },
      { name: 'shared', minShareCount: 2 },
    ] } } },
  },
  worker: { format: 'es', plugins: () => [licences.forWorkers()] },
  test: { testTimeout, hookTimeout: testTimeout },
  server: {
    // The Host stays as the browser sent it: the lake refuses changes from a foreign origin.
    proxy: {
      '/api': { target: lake, changeOrigin: false },
      '/health': { target: lake, changeOrigin: false },
      '/metrics': { target: lake, changeOrigin: false },
      '/ws': { target: lake.replace('http', 'ws'), changeOrigin: false, ws: true },
    },
  },
})
