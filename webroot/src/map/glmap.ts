import 'maplibre-gl/dist/maplibre-gl.css'
import * as ml from 'maplibre-gl'
import workerUrl from 'maplibre-gl/dist/maplibre-gl-worker.mjs?worker&url'
import { Protocol } from 'pmtiles'
import type { LonLat } from '../logic/geo'
import type { View } from '../logic/url'
import { STREETS, streetTiles } from '../streets/tiles'
import { credentials } from './credentials'
import { FONT, placeLabels } from './labels'
import { labelSource, PART, ROOM, SOURCES, styleOf } from './layers'
import { DRAWING_PREFIX, isLakeUrl, type LakeMap, type MapEvents, pathsOf, type Scene } from './scene'
import { worldFile } from './world'

ml.setWorkerUrl(workerUrl)
const worlds = new Protocol()
ml.addProtocol('pmtiles', worlds.tile)
worlds.add(worldFile)
ml.addProtocol(STREETS, streetTiles(location.origin, () => credentials.headers()))

const PICK_RADIUS = 6
const reducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches

/** Loads the second script that MapLibre starts by itself, so that it is there even if the lake is away then. */
export const loadWorker = async (): Promise<void> => void (await (await fetch(workerUrl)).arrayBuffer())

/** Carries the layers of the drawing library over into a new style. */
const keepDrawing: ml.TransformStyleFunction = (before, next) => ({
  ...next,
  sources: { ...next.sources, ...Object.fromEntries(Object.entries(before?.sources ?? {}).filter(([id]) => id.startsWith(DRAWING_PREFIX))) },
  layers: [...next.layers, ...(before?.layers.filter(({ id }) => id.startsWith(DRAWING_PREFIX)) ?? [])],
})

export type GlMap = LakeMap & { library: ml.Map }

/** The WebGL map. Throws when the browser has no WebGL 2. @param label what screen readers call it */
export function glMap(el: HTMLElement, view: View, first: Scene, events: MapEvents, label: string): GlMap {
  let scene = first
  const map = new ml.Map({
    container: el,
    style: styleOf(first),
    center: [view.lon, view.lat],
    zoom: view.zoom,
    attributionControl: false,
    transformRequest: (url) => (isLakeUrl(url) ? { url, headers: credentials.headers() } : { url }),
    fadeDuration: 0,
    refreshExpiredTiles: false,
    dragRotate: false,
    pitchWithRotate: false,
    touchPitch: false,
    maxZoom: 19,
  })
  map.touchZoomRotate.disableRotation()
  map.keyboard.disableRotation()
  map.getCanvas().setAttribute('aria-label', label)

  map.on('style.load', () => {
    if (!map.hasImage(ROOM)) map.addImage(ROOM, { width: 20, height: 20, data: new Uint8Array(20 * 20 * 4) })
    labelled = ''
    relabel()
  })
  map.on('idle', () => {
    if (!(scene.tiles?.isOfPlace && relabel())) events.idle?.(true)
  })
  map.on('dataloading', () => {
    events.idle?.(false)
    // MapLibre only sends "idle" after drawing. Without this, data that changes no pixel would never end in one.
    map.triggerRepaint()
  })
  map.on('movestart', () => events.idle?.(false))
  const viewNow = (): View => {
    const c = map.getCenter().wrap()
    return { lon: c.lng, lat: c.lat, zoom: map.getZoom() }
  }
  map.on('move', () => events.drawn?.(viewNow()))
  map.on('moveend', () => {
    relabel()
    events.moved?.(viewNow())
  })

  const pen = document.createElement('canvas').getContext('2d')
  if (pen) pen.font = FONT
  let labelled = ''
  /** Places the labels for the current view, and returns whether any has changed. */
  function relabel(): boolean {
    const source = map.getSource<ml.GeoJSONSource>('labels')
    if (!source || !pen) return false
    const routes = (scene.tiles?.isOfPlace ? map.queryRenderedFeatures({ layers: ['tile-way'] }) : [])
      .flatMap(({ geometry: g }) => (g.type === 'LineString' ? [g.coordinates] : g.type === 'MultiLineString' ? g.coordinates : []) as LonLat[][])
    const canvas = { view: viewNow(), width: el.clientWidth, height: el.clientHeight, measure: (text: string) => pen.measureText(text).width }
    const labels = placeLabels(scene.discs, [...pathsOf(scene), ...routes], canvas, scene.covers)
    const { data } = labelSource(scene.discs, (id) => labels.get(id)?.side, scene.covers)
    const before = labelled
    labelled = JSON.stringify(data)
    if (labelled !== before) void source.setData(data as never)
    return labelled !== before
  }
  /** Tiles of our own source that failed to load. */
  const failedTiles: { x: number; y: number; z: number }[] = []
  /** `setTiles` alone never requests a failed tile again: MapLibre leaves it loading for ever. */
  function loadTiles(url: string): void {
    const source = map.getSource<ml.VectorTileSource>('tiles')
    if (source && failedTiles.length) map.refreshTiles('tiles', failedTiles.splice(0))
    source?.setTiles([url])
  }
  map.on('error', (e) => {
    const { sourceId, tile } = e as { sourceId?: string; tile?: ml.Tile }
    if (sourceId === 'tiles' && tile) failedTiles.push(tile.tileID.canonical)
    const status = (e.error as { status?: number } | undefined)?.status
    if (status !== undefined || 'sourceId' in e) events.failed?.(status)
  })

  const discAt = (p: ml.Point): string | undefined => {
    const box: [ml.PointLike, ml.PointLike] = [[p.x - PICK_RADIUS, p.y - PICK_RADIUS], [p.x + PICK_RADIUS, p.y + PICK_RADIUS]]
    return map.queryRenderedFeatures(box, { layers: ['disc', 'disc-name'] })[0]?.properties['id'] as string | undefined
  }
  const pick = (p: ml.Point) => {
    const at = map.unproject(p).wrap()
    events.picked?.([at.lng, at.lat], discAt(p), { x: p.x, y: p.y })
  }
  if (events.picked) map.on('click', (e) => pick(e.point))
  let hovered: string | undefined
  map.on('mousemove', (e) => {
    const disc = discAt(e.point)
    if (disc === hovered) return
    hovered = disc
    map.getCanvas().style.cursor = disc && events.picked ? 'pointer' : ''
    events.hovered?.(disc)
  })
  map.getCanvas().addEventListener('keydown', (e) => {
    if (e.key === 'Enter') pick(map.project(map.getCenter()))
  })
  // Browser tests query the map through this variable.
  Object.assign(window, { lakeMap: map })

  return {
    library: map,
    paint(next) {
      const before = scene
      scene = next
      if (before.theme !== next.theme || before.streets !== next.streets || before.names !== next.names || before.tiles?.show !== next.tiles?.show) {
        map.setStyle(styleOf(next), map.getLayersOrder().some((id) => id.startsWith(DRAWING_PREFIX)) ? { transformStyle: keepDrawing } : {})
        labelled = ''
        relabel()
        return
      }
      if (next.tiles && before.tiles?.url !== next.tiles.url) loadTiles(next.tiles.url)
      for (const [name, source] of Object.entries(SOURCES)) {
        if (PART[name]?.(before) !== PART[name]?.(next)) void map.getSource<ml.GeoJSONSource>(name)?.setData(source(next).data as never)
      }
      if (before.discs !== next.discs || before.ways !== next.ways || before.lines !== next.lines || before.covers !== next.covers) relabel()
    },
    reload() {
      if (scene.tiles) loadTiles(scene.tiles.url)
    },
    show: (v) => void map.jumpTo({ center: [v.lon, v.lat], zoom: v.zoom }),
    fit: (b, padding, maxZoom = 15) => void map.fitBounds(b, { padding, maxZoom, duration: reducedMotion() ? 0 : 500 }),
    zoomBy: (steps) => void map.zoomTo(map.getZoom() + steps, { duration: reducedMotion() ? 0 : 200 }),
    destroy: () => map.remove(),
  }
}
