<script lang="ts">
  import type { LonLat } from '../logic/geo'
  import { formatRoute } from '../logic/url'
  import { canvasMap } from '../map/canvasmap'
  import { EMPTY_SCENE } from '../map/scene'
  import { look } from '../state/look.svelte'
  import { w } from '../words'

  /** Where a photo was taken, as a link to the large map. */
  let { at, isInferred }: { at: LonLat; isInferred: boolean } = $props()

  const lon = $derived(at[0])
  const lat = $derived(at[1])
  function draw(element: HTMLElement) {
    const map = canvasMap(element, { lon, lat, zoom: 4.5 }, { ...EMPTY_SCENE, theme: look.theme }, {}, '')
    return () => map.destroy()
  }
</script>

<a href={formatRoute({ page: 'map', view: { lon, lat, zoom: 14 }, id: 'photos' })} aria-label={w.photos.onMap} title={w.photos.onMap} data-testid="small-map">
  <div inert {@attach draw}></div>
  <i class={{ inferred: isInferred }}></i>
</a>

<style>
  a {
    position: relative;
    flex: none;
    width: 224px;
    height: 128px;
    overflow: hidden;
    border-radius: var(--r);
    box-shadow: var(--shadow);
  }

  div {
    height: 100%;
  }

  i {
    position: absolute;
    inset: calc(50% - 7px) auto auto calc(50% - 7px);
    width: 14px;
    height: 14px;
    border-radius: 50%;
    background: var(--town6);
  }

  .inferred {
    border: 2px dashed var(--town6);
    background: none;
  }

  @media (max-width: 700px), (max-height: 500px) {
    a {
      width: 72px;
      height: 44px;
    }
  }
</style>
