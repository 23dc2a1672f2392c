<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { areAlike } from '../logic/geo'
  import type { View } from '../logic/url'
  import { attributions, type StreetMaps } from '../streets/maps'
  import { w } from '../words'
  import Dots from './Dots.svelte'
  import Loading from './Loading.svelte'
  import { shareRoom } from './markers'
  import { openMap } from './open'
  import type { MapProps } from './props'
  import type { Cover, Scene } from './scene'

  interface Props extends MapProps {
    streets: StreetMaps
    /** Resolves when `streets` is known. */
    loadStreets?: () => Promise<void>
    /** While the server is unavailable, the page says so already, and the map reports nothing. */
    online?: boolean
    /** A part of the map could not be loaded, and it is not requested again. */
    onfailed?: (status: number) => void
  }
  /** A map that knows nothing of the signed-in app. */
  let { scene: given, start, subject, dots = [], events = {}, map = $bindable(), label, overlay, streets, loadStreets = () => Promise.resolve(), online = true, onfailed }: Props = $props()
  let covers = $state.raw<Cover[]>([])
  const discs = $derived(given.discs)
  shareRoom({ discs: () => discs, cover: (all) => (covers = all) })
  const scene = $derived<Scene>({ ...given, streets, covers })
  const credits = $derived(attributions(streets))
  let isSimple = $state(false)
  let drawn = $state.raw<View | undefined>()
  let el: HTMLDivElement

  /** How often tiles are requested again when the server is busy, and after how many milliseconds. */
  const [RETRIES, RETRY_DELAY] = [3, 2000]
  let retries = 0
  let retry = $state<ReturnType<typeof setTimeout> | undefined>()
  /** Whether the map has been drawn completely once. Later panning and zooming show no notice. */
  let hasLoaded = $state(false)

  function idle(is: boolean) {
    if (is && !retry) [hasLoaded, retries] = [true, 0]
    events.idle?.(is)
  }

  function simple() {
    isSimple = true
    events.simple?.()
  }

  function reload() {
    retry = undefined
    hasLoaded = false
    map?.reload()
  }

  function failed(status = 500) {
    if (!online || retry) return
    if (status === 503 && retries++ < RETRIES) retry = setTimeout(reload, RETRY_DELAY)
    else onfailed?.(status)
  }

  onMount(() => {
    const opened = openMap(el, start, scene, { ...events, idle, failed, drawn: (view) => (drawn = view), simple }, label, loadStreets())
    map = opened
    return () => {
      map = undefined
      clearTimeout(retry)
      opened.destroy()
    }
  })

  let painted: Scene | undefined
  $effect(() => {
    const next = scene
    if (map && painted && painted !== next) map.paint(next)
    painted = next
  })

  let fitted = untrack(() => ({ subject, view: start, isTouched: false }))
  const touch = () => (fitted.isTouched = true)
  $effect(() => {
    const view = start
    if (!map || subject === undefined || (subject === fitted.subject && (fitted.isTouched || areAlike(fitted.view, view)))) return
    fitted = { subject, view, isTouched: false }
    map.show(view)
  })
</script>

<div class="map" role="presentation" bind:this={el} data-testid={isSimple ? 'simple-map' : 'map'} onpointerdowncapture={touch} onwheelcapture={touch} onkeydowncapture={touch}></div>
{#if drawn && dots.length}<Dots {dots} view={drawn} />{/if}
{#if drawn}{@render overlay?.(drawn)}{/if}
{#if (!hasLoaded || retry) && online}<Loading />{/if}
{#if credits.length}<p class="credit">{credits.join(', ')}</p>{/if}
{#if isSimple}<p class="visually-hidden" role="status">{w.map.simple}</p>{/if}

<style>
  .map {
    position: absolute;
    inset: 0;
    font: inherit;
  }

  .credit {
    position: absolute;
    inset: auto 4px 2px auto;
    color: var(--dim);
    max-width: 70%;
    overflow: hidden;
    font-size: 0.6875rem;
    white-space: nowrap;
    text-overflow: ellipsis;
    pointer-events: none;
  }
</style>
