<script lang="ts">
  import { type DayPoint, inBox, type Offset } from '../logic/editing'
  import { type LonLat, offsetIn } from '../logic/geo'
  import type { View } from '../logic/url'
  import { type Colour, valueOf } from '../map/scene'
  import { look } from '../state/look.svelte'
  import type { DayEditor } from './editor.svelte'

  /** Draws the day's points and the chosen positions over the map, and selects points with a dragged box. */
  let { editor, view }: { editor: DayEditor; view: View } = $props()

  /** A shorter drag is a click, in pixels. */
  const DRAG = 5
  let canvas: HTMLCanvasElement
  let width = $state(0)
  let height = $state(0)
  let box = $state.raw<[Offset, Offset] | undefined>()

  function draw(g: CanvasRenderingContext2D, positions: LonLat[], colour: Colour, shape: 'dot' | 'ring' | 'cross', r: number) {
    const drawn: Record<string, true> = {}
    g.beginPath()
    for (const at of positions) {
      const [x, y] = offsetIn(view, at)
      const pixel = `${Math.round(x)} ${Math.round(y)}`
      if (Math.abs(x) > width / 2 + r || Math.abs(y) > height / 2 + r || drawn[pixel]) continue
      drawn[pixel] = true
      if (shape === 'cross') {
        for (const side of [-r, r]) {
          g.moveTo(x - side, y - r)
          g.lineTo(x + side, y + r)
        }
      } else {
        g.moveTo(x + r, y)
        g.arc(x, y, r, 0, 2 * Math.PI)
      }
    }
    g.lineWidth = 2
    g.fillStyle = valueOf(colour)
    g.strokeStyle = valueOf(shape === 'dot' ? '--ground' : colour)
    g.stroke()
    if (shape === 'dot') g.fill()
  }

  $effect(() => {
    void look.theme
    editor.view = view
    canvas.width = width * devicePixelRatio
    canvas.height = height * devicePixelRatio
    const g = canvas.getContext('2d')
    if (!g) return
    g.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, canvas.width / 2, canvas.height / 2)
    const inState = (state: DayPoint['state']) => (editor.points ?? []).filter((p) => p.state === state).map((p) => p.at)
    g.globalAlpha = 0.45
    draw(g, editor.selected.map((p) => p.at), '--accent', 'dot', 10)
    g.globalAlpha = 1
    draw(g, inState('used'), '--text', 'dot', 3)
    draw(g, inState('ignored'), '--bad', 'ring', 4)
    draw(g, inState('excluded'), '--bad', 'cross', 4)
    draw(g, editor.pins, '--accent', 'dot', 7)
  })

  function offsetOf(e: PointerEvent): Offset {
    const { left, top } = canvas.getBoundingClientRect()
    return [e.clientX - left - width / 2, e.clientY - top - height / 2]
  }
  function onpointerdown(e: PointerEvent) {
    canvas.setPointerCapture(e.pointerId)
    box = [offsetOf(e), offsetOf(e)]
  }
  function onpointerup(e: PointerEvent) {
    if (!box) return
    const [from, to] = [box[0], offsetOf(e)]
    box = undefined
    if (Math.hypot(to[0] - from[0], to[1] - from[1]) < DRAG) editor.toggleAt(to)
    else editor.select([...editor.selected, ...inBox(editor.points ?? [], view, from, to)])
  }
</script>

<div bind:clientWidth={width} bind:clientHeight={height} aria-hidden="true">
  <canvas bind:this={canvas} class={{ selects: editor.dragSelects }} data-testid="edit-layer" {onpointerdown} {onpointerup} onpointermove={(e) => (box &&= [box[0], offsetOf(e)])} onpointercancel={() => (box = undefined)}></canvas>
  {#if box}
    {const [[ax, ay], [bx, by]] = $derived(box)}
    <i style:translate="{Math.min(ax, bx)}px {Math.min(ay, by)}px" style:width="{Math.abs(bx - ax)}px" style:height="{Math.abs(by - ay)}px"></i>
  {/if}
</div>

<style>
  div,
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: hidden;
    pointer-events: none;
  }

  .selects {
    cursor: crosshair;
    pointer-events: auto;
    touch-action: none;
  }

  i {
    position: absolute;
    top: 50%;
    left: 50%;
    border: 2px solid var(--accent);
    background: color-mix(in srgb, var(--accent) 12%, transparent);
  }
</style>
