import { type LonLat, toLonLat, toWorld, viewOf, worldSize } from '../logic/geo'
import type { View } from '../logic/url'
import { paintScene, paintTiles, paintWorld } from './canvaspaint'
import { FONT } from './labels'
import { CanvasTiles } from './canvastiles'
import type { LakeMap, MapEvents, Scene } from './scene'

const DRAG_THRESHOLD = 4
const PAN_STEP = 80
const PICK_RADIUS = 6
/** Without it, names are drawn in another font. */
const FONT_LOADED = document.fonts.load(FONT).catch(() => [])

function makeCanvas(el: HTMLElement, label: string): HTMLCanvasElement {
  const canvas = document.createElement('canvas')
  canvas.tabIndex = 0
  canvas.setAttribute('role', 'application')
  canvas.setAttribute('aria-label', label)
  canvas.style.cssText = 'width:100%;height:100%;touch-action:none;cursor:grab;display:block'
  el.append(canvas)
  return canvas
}

/** A map that is drawn with Canvas 2D: at once, and in every browser. It shows no streets and no names of the world. */
export function canvasMap(el: HTMLElement, start: View, first: Scene, events: MapEvents, label: string): LakeMap {
  const canvas = makeCanvas(el, label)
  const g = canvas.getContext('2d')
  if (!g) throw new Error('This browser does not support Canvas 2D, which the map needs.')
  const tiles = new CanvasTiles(() => events.failed?.())
  let view = start
  let scene = first
  let latestDraw = 0

  async function draw(): Promise<void> {
    const thisDraw = ++latestDraw
    events.idle?.(false)
    const [w, h, d] = [el.clientWidth, el.clientHeight, devicePixelRatio]
    const [world, data] = await Promise.all([tiles.world(view, w, h), scene.tiles ? tiles.data(view, w, h, scene.tiles) : [], FONT_LOADED])
    if (thisDraw !== latestDraw || !g) return
    canvas.width = w * d
    canvas.height = h * d
    g.setTransform(d, 0, 0, d, 0, 0)
    paintWorld(g, world, w, h)
    if (scene.tiles) paintTiles(g, scene.tiles, data)
    paintScene(g, scene, view, w, h)
    canvas.dataset['discs'] = String(scene.discs.length)
    events.drawn?.(view)
    events.idle?.(true)
  }

  const move = (next: View) => {
    view = { ...next, zoom: Math.max(0, Math.min(18, next.zoom)) }
    void draw()
    events.moved?.(view)
  }
  const at = (dx: number, dy: number) => {
    const [x, y] = toWorld([view.lon, view.lat])
    const size = worldSize(view.zoom)
    return toLonLat([x + dx / size, Math.max(0, Math.min(1, y + dy / size))])
  }
  const pan = (dx: number, dy: number) => {
    const [lon, lat] = at(dx, dy)
    move({ lon: ((((lon + 180) % 360) + 360) % 360) - 180, lat, zoom: view.zoom })
  }
  const atPixel = (x: number, y: number) => at(x - el.clientWidth / 2, y - el.clientHeight / 2)
  const discAt = (x: number, y: number): string | undefined => {
    const to = toWorld(atPixel(x, y))
    const distance = (d: LonLat) => {
      const from = toWorld(d)
      return Math.hypot(from[0] - to[0], from[1] - to[1]) * worldSize(view.zoom)
    }
    return scene.discs.find((d) => distance(d.at) < d.radius + PICK_RADIUS)?.id
  }
  const pick = (x: number, y: number) => events.picked?.(atPixel(x, y), discAt(x, y), { x, y })
  const pickCentre = () => pick(el.clientWidth / 2, el.clientHeight / 2)

  let drag: { x: number; y: number; distance: number } | undefined
  canvas.onpointerdown = (e) => {
    drag = { x: e.clientX, y: e.clientY, distance: 0 }
    canvas.setPointerCapture(e.pointerId)
  }
  let hovered: string | undefined
  canvas.onpointermove = (e) => {
    if (!drag) {
      const disc = discAt(e.offsetX, e.offsetY)
      if (disc !== hovered) events.hovered?.(disc)
      hovered = disc
      canvas.style.cursor = disc && events.picked ? 'pointer' : 'grab'
      return
    }
    const [dx, dy] = [e.clientX - drag.x, e.clientY - drag.y]
    drag = { x: e.clientX, y: e.clientY, distance: drag.distance + Math.hypot(dx, dy) }
    if (drag.distance > DRAG_THRESHOLD) pan(-dx, -dy)
  }
  canvas.onpointerup = (e) => {
    if (drag && drag.distance <= DRAG_THRESHOLD) pick(e.offsetX, e.offsetY)
    drag = undefined
  }
  canvas.onwheel = (e) => {
    e.preventDefault()
    move({ ...view, zoom: view.zoom - Math.sign(e.deltaY) * 0.5 })
  }
  const keys: Record<string, () => void> = {
    ArrowLeft: () => pan(-PAN_STEP, 0),
    ArrowRight: () => pan(PAN_STEP, 0),
    ArrowUp: () => pan(0, -PAN_STEP),
    ArrowDown: () => pan(0, PAN_STEP),
    '+': () => move({ ...view, zoom: view.zoom + 1 }),
    '=': () => move({ ...view, zoom: view.zoom + 1 }),
    '-': () => move({ ...view, zoom: view.zoom - 1 }),
    Enter: pickCentre,
  }
  canvas.onkeydown = (e) => {
    const action = keys[e.key]
    if (!action) return
    e.preventDefault()
    action()
  }
  const resized = new ResizeObserver(() => void draw())
  resized.observe(el)

  return {
    paint(next) {
      scene = next
      void draw()
    },
    reload() {
      tiles.dropData()
      void draw()
    },
    show(v) {
      view = v
      void draw()
    },
    fit: (b, pad, maxZoom) => move(viewOf(b, el.clientWidth, el.clientHeight, pad, maxZoom)),
    zoomBy: (steps) => move({ ...view, zoom: view.zoom + steps }),
    destroy() {
      latestDraw++
      resized.disconnect()
      canvas.remove()
    },
  }
}
