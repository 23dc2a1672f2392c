import type { View } from '../logic/url'
import { STREETS_FROM } from '../streets/maps'
import { canvasMap } from './canvasmap'
import type { GlMap } from './glmap'
import type { LakeMap, MapEvents, Scene } from './scene'

function stage(el: HTMLElement): HTMLElement {
  const made = document.createElement('div')
  made.style.cssText = 'position:absolute;inset:0'
  el.append(made)
  return made
}

/** Whether Canvas 2D can draw all of a scene. */
const isWhole = (s: Scene, v: View): boolean => !s.names && !s.tiles && v.zoom < STREETS_FROM

/**
 * Opens a map that is there at once: it is drawn with Canvas 2D until the library for WebGL has loaded and drawn the same.
 * `ready`: when the streets are known, so that the library does not draw the world twice.
 */
export function openMap(el: HTMLElement, start: View, first: Scene, events: MapEvents, label: string, ready: Promise<void>): LakeMap {
  let [view, scene, isGone, isSimple] = [start, first, false, false]
  const [below, above] = [stage(el), stage(el)]
  let gl: GlMap | undefined
  let loading: Promise<void> | undefined
  const simple = canvasMap(above, start, withoutTiles(first), {
    ...events,
    moved(v) {
      view = v
      gl?.show(v)
      events.moved?.(v)
    },
    idle(is) {
      if (!is || isSimple || isWhole(scene, view)) events.idle?.(is)
      if (is) loading ??= load()
    },
  }, label)
  let shown: LakeMap = simple

  async function load(): Promise<void> {
    if (!('WebGL2RenderingContext' in window)) return staySimple()
    let library: typeof import('./glmap')
    try {
      library = await import('./glmap')
      await Promise.all([library.loadWorker(), ready])
    } catch {
      // The lake is away. The next drawing tries it again.
      loading = undefined
      return
    }
    if (isGone) return
    try {
      gl = library.glMap(below, view, scene, { ...events, idle: (is) => (shown === gl ? events.idle?.(is) : is && takeOver()) }, label)
    } catch {
      staySimple()
    }
  }

  function staySimple(): void {
    isSimple = true
    below.remove()
    events.simple?.()
    simple.paint(scene)
  }

  /** Not while somebody drags the map: the new one would not feel it. */
  function takeOver(): void {
    if (!gl || isGone || shown === gl) return
    if (above.matches(':active')) return addEventListener('pointerup', () => setTimeout(takeOver), { once: true })
    const hadFocus = above.contains(document.activeElement)
    shown = gl
    simple.destroy()
    above.remove()
    // The pointer has left what it was on; the new map tells where it is.
    events.hovered?.(undefined)
    if (hadFocus) below.querySelector('canvas')?.focus()
    events.upgraded?.(gl.library)
    events.idle?.(true)
  }

  return {
    paint(next) {
      scene = next
      if (shown === simple) simple.paint(isSimple ? next : withoutTiles(next))
      gl?.paint(next)
    },
    reload: () => shown.reload(),
    show(v) {
      view = v
      if (shown === simple) simple.show(v)
      gl?.show(v)
    },
    fit: (...to) => shown.fit(...to),
    zoomBy: (steps) => shown.zoomBy(steps),
    destroy() {
      isGone = true
      if (shown === simple) simple.destroy()
      gl?.destroy()
      el.replaceChildren()
    },
  }
}

/** They are many: only the map that stays loads them. */
function withoutTiles({ tiles: _, ...rest }: Scene): Scene {
  return rest
}
