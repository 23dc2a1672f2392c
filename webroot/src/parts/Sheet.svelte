<script lang="ts">
  import type { Snippet } from 'svelte'
  import { w } from '../words'

  type Height = 'title' | 'half' | 'full'
  const HEIGHTS: Height[] = ['title', 'half', 'full']

  interface Props {
    label: string
    height?: Height
    /** Set if there is no map: the story then fills a phone's screen. */
    alone?: boolean
    children: Snippet
  }
  /** The story beside a map. On a phone it lies over the map, and one pulls it to one of three heights. */
  let { label, height = $bindable('half'), alone = false, children }: Props = $props()

  const PULL = 40
  let pulled = $state(0)
  let from: number | undefined

  const stepBy = (steps: number) => (height = HEIGHTS[Math.max(0, Math.min(2, HEIGHTS.indexOf(height) + steps))] ?? height)

  function down(e: PointerEvent) {
    from = e.clientY
    ;(e.currentTarget as HTMLElement).setPointerCapture(e.pointerId)
  }
  function move(e: PointerEvent) {
    if (from !== undefined) pulled = e.clientY - from
  }
  function up() {
    const by = pulled
    ;[from, pulled] = [undefined, 0]
    if (Math.abs(by) < PULL) stepBy(height === 'full' ? -2 : 1)
    else stepBy(by < 0 ? (by < -260 ? 2 : 1) : by > 260 ? -2 : -1)
  }
  function key(e: KeyboardEvent) {
    if (e.key === 'ArrowUp') stepBy(1)
    else if (e.key === 'ArrowDown') stepBy(-1)
    else return
    e.preventDefault()
  }
</script>

<section class={[`story-side ${height}`, { alone, pulling: !!pulled }]} style:--pulled="{pulled}px" aria-label={label} data-testid="sheet">
  <button class="grip" aria-label={w.day.sheet} onpointerdown={down} onpointermove={move} onpointerup={up} onkeydown={key}></button>
  <div class="inner">{@render children()}</div>
</section>

<style>
  .alone {
    border: 0;
  }

  .grip {
    display: none;
  }

  @media (max-width: 700px) {
    .story-side {
      position: absolute;
      z-index: 2;
      inset: 0;
      top: calc(var(--from) + var(--pulled));
      border-radius: var(--r) var(--r) 0 0;
      box-shadow: var(--shadow);
      /* Without a graphics card, Chromium leaves out the wrong part of a map that lies under something opaque. */
      opacity: 0.999;
      transition: top var(--slide);
    }

    .pulling {
      transition: none;
    }

    .title {
      --from: calc(100% - 148px);
    }

    .half {
      --from: 44%;
    }

    .full {
      --from: 24px;
    }

    .story-side.alone {
      top: 0;
      border-radius: 0;
      box-shadow: none;
      transition: none;
    }

    .alone .grip {
      display: none;
    }

    .grip {
      position: absolute;
      z-index: 1;
      inset: 0 0 auto;
      display: block;
      width: 100%;
      height: 20px;
      border: 0;
      border-radius: inherit;
      background: var(--ground);
      touch-action: none;
      cursor: grab;
    }

    .grip::after {
      content: '';
      position: absolute;
      top: 8px;
      left: 50%;
      width: 36px;
      height: 4px;
      margin-left: -18px;
      border-radius: 2px;
      background: var(--edge);
    }

    .inner {
      height: 100%;
      padding: 20px 20px 32px;
      overflow: auto;
      border-radius: inherit;
      background: var(--ground);
      scrollbar-width: none;
    }
  }
</style>
