import type { VectorTileFeature } from '@mapbox/vector-tile'
import { type LonLat, toWorld, worldSize } from '../logic/geo'
import type { View } from '../logic/url'
import type { PlacedTile } from './canvastiles'
import { FONT, placeLabels } from './labels'
import { MODE_LINES, STOPS, wayWidth } from './modes'
import { AREA, pathsOf, type Scene, type Tiles, valueOf } from './scene'

type Context = CanvasRenderingContext2D

/** Adds a feature of a tile to the path that is drawn next. */
function trace(g: Context, p: PlacedTile, f: VectorTileFeature): void {
  const scale = p.size / f.extent
  for (const ring of f.loadGeometry()) ring.forEach((q, j) => g[j ? 'lineTo' : 'moveTo'](p.x + q.x * scale, p.y + q.y * scale))
}

function features(p: PlacedTile, layer: string): VectorTileFeature[] {
  const l = p.tile?.layers[layer]
  return Array.from({ length: l?.length ?? 0 }, (_, i) => l!.feature(i))
}

/** Paints all features of a layer together. */
function paintAll(g: Context, p: PlacedTile, all: VectorTileFeature[], paint: () => void): void {
  g.beginPath()
  for (const f of all) trace(g, p, f)
  paint()
}

export function paintWorld(g: Context, tiles: PlacedTile[], w: number, h: number): void {
  const [water, ground, coast, border] = (['--water', '--ground', '--coast', '--border'] as const).map(valueOf) as [string, string, string, string]
  g.fillStyle = water
  g.fillRect(0, 0, w, h)
  for (const p of tiles) {
    g.save()
    g.beginPath()
    g.rect(p.x, p.y, p.size + 0.5, p.size + 0.5)
    g.clip()
    g.fillStyle = ground
    g.strokeStyle = coast
    g.lineWidth = 1
    paintAll(g, p, features(p, 'land'), () => (g.fill('evenodd'), g.stroke()))
    g.fillStyle = water
    paintAll(g, p, features(p, 'water'), () => g.fill('evenodd'))
    g.strokeStyle = border
    g.lineWidth = 0.8
    paintAll(g, p, features(p, 'border').filter((f) => f.properties['admin'] === 2), () => g.stroke())
    g.restore()
  }
}

/** Draws the ways of a life in the colours of their towns, the squares in which one was, or all points. */
export function paintTiles(g: Context, { show, isOfPlace }: Tiles, tiles: PlacedTile[]): void {
  const colours = Array.from({ length: 10 }, (_, i) => valueOf(`--town${i}`))
  const [few, many] = [valueOf('--days2'), valueOf('--days4')]
  g.lineCap = 'round'
  for (const p of tiles) {
    for (const f of features(p, show === 'points' ? 'cells' : show)) {
      if (isOfPlace && f.properties['mode'] === 'plane') continue
      const { n = 1, days = n, hue = 0 } = f.properties as { n?: number; days?: number; hue?: number }
      g.fillStyle = days < 10 ? few : many
      g.strokeStyle = colours[hue] ?? few
      g.lineWidth = show === 'ways' ? wayWidth(n) : 0
      paintAll(g, p, [f], () => {
        if (show === 'ways') g.stroke()
        else if (show === 'days') g.fill()
        else for (const [at] of f.loadGeometry()) if (at) g.fillRect(p.x + (at.x * p.size) / f.extent - 1.5, p.y + (at.y * p.size) / f.extent - 1.5, 3, 3)
      })
    }
  }
}

/** Draws a scene over the world. Names that would overlap another one are left out. */
export function paintScene(g: Context, scene: Scene, view: View, w: number, h: number): void {
  const size = worldSize(view.zoom)
  const [cx, cy] = toWorld([view.lon, view.lat])
  const screen = (at: LonLat): [number, number] => {
    const [x, y] = toWorld(at)
    return [w / 2 + (x - cx) * size, h / 2 + (y - cy) * size]
  }
  const line = (path: LonLat[], colour: string, width: number, dash: number[] = [], isRound = true) => {
    g.lineCap = isRound ? 'round' : 'butt'
    g.strokeStyle = colour
    g.lineWidth = width
    g.setLineDash(dash.map((d) => d * width))
    g.beginPath()
    path.forEach((at, i) => g[i ? 'lineTo' : 'moveTo'](...screen(at)))
    g.stroke()
    g.setLineDash([])
  }
  const circle = (at: LonLat, radius: number) => {
    g.beginPath()
    g.arc(...screen(at), radius, 0, 2 * Math.PI)
  }
  const [text, ground] = [valueOf('--text'), valueOf('--ground')]
  g.lineJoin = 'round'
  paintAreas(g, scene.areas, screen)
  for (const l of scene.lines) {
    g.globalAlpha = l.opacity
    line(l.path, valueOf(l.colour), l.width)
  }
  g.globalAlpha = 1
  for (const way of scene.ways) {
    const kind = MODE_LINES[way.mode]
    line(way.path, text, kind.width * (way.thin ? 0.6 : 1), kind.dash, !!kind.round)
    if (kind.inner) line(way.path, ground, kind.inner)
    if (kind.stops) line(way.path, text, 6, STOPS)
  }
  for (const l of scene.marks.lines) line(l, text, 2)
  g.lineWidth = 2
  g.strokeStyle = ground
  for (const d of scene.discs.toSorted((a, b) => b.radius - a.radius)) {
    g.globalAlpha = d.opacity ?? 1
    g.fillStyle = valueOf(d.colour)
    circle(d.at, d.radius)
    g.fill()
    if (d.isRimless) continue
    circle(d.at, d.radius + 1)
    g.stroke()
  }
  g.globalAlpha = 1
  g.strokeStyle = text
  for (const r of scene.marks.rings) {
    circle(r.at, r.radius + 1)
    g.stroke()
  }
  paintNames(g, scene, view, w, h)
}

function paintAreas(g: Context, areas: Scene['areas'], screen: (at: LonLat) => [number, number]): void {
  g.fillStyle = g.strokeStyle = valueOf(AREA.colour)
  g.lineWidth = 1.2
  for (const rings of areas) {
    g.beginPath()
    for (const ring of rings) ring.forEach((at, i) => g[i ? 'lineTo' : 'moveTo'](...screen(at)))
    g.globalAlpha = AREA.opacity
    g.fill('evenodd')
    g.globalAlpha = 1
    g.stroke()
  }
}

function paintNames(g: Context, scene: Scene, view: View, width: number, height: number): void {
  g.font = FONT
  g.textBaseline = 'middle'
  g.lineWidth = 3.2
  g.strokeStyle = valueOf('--ground')
  g.fillStyle = valueOf('--text')
  const labels = placeLabels(scene.discs, pathsOf(scene), { view, width, height, measure: (text) => g.measureText(text).width }, scene.covers)
  for (const d of scene.discs) {
    const box = labels.get(d.id)?.box
    if (!box) continue
    const middle = (box[1] + box[3]) / 2 + 1
    g.strokeText(d.name, box[0], middle)
    g.fillText(d.name, box[0], middle)
  }
}
