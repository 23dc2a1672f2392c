<script lang="ts">
  import { on } from 'svelte/events'
  import { viewer } from './viewer.svelte'

  /** The rectangles over the photo in the viewer. They let clicks through, and the caption has the names as links. */
  let { image }: { image: HTMLImageElement } = $props()

  function point({ offsetX, offsetY, pointerType }: PointerEvent) {
    if (pointerType !== 'mouse') return
    const [x, y] = [offsetX / image.offsetWidth, offsetY / image.offsetHeight]
    viewer.pointedName = viewer.faces.find(({ left, top, width, height }) => x >= left && x <= left + width && y >= top && y <= top + height)?.name ?? ''
  }
  $effect(() => on(image, 'pointermove', point))
  $effect(() => on(image, 'pointerleave', () => (viewer.pointedName = '')))
</script>

{#each viewer.faces as { name, left, top, width, height }, i (i)}
  {#if viewer.showsFaces || name === viewer.pointedName}
    <div class={{ pointed: name === viewer.pointedName, low: top + height > 0.85 }} style:left="{100 * left}%" style:top="{100 * top}%" style:width="{100 * width}%" style:height="{100 * height}%" aria-hidden="true" data-testid="face">
      <bdi class="small">{name}</bdi>
    </div>
  {/if}
{/each}

<style>
  div {
    position: absolute;
    border: 2px solid #fff;
    border-radius: 4px;
    box-shadow: 0 0 0 1px #0008, inset 0 0 0 1px #0008;
    pointer-events: none;
  }

  .pointed {
    z-index: 1;
  }

  bdi {
    position: absolute;
    top: calc(100% + 6px);
    left: 50%;
    width: max-content;
    max-width: max(100%, 88px);
    padding: 0 6px;
    border-radius: 4px;
    background: #000c;
    color: #fff;
    text-align: center;
    overflow-wrap: anywhere;
    translate: -50%;
  }

  .low bdi {
    top: auto;
    bottom: calc(100% + 6px);
  }
</style>
