<script lang="ts">
  import { type Axis, startOf } from '../logic/coverage'

  /** The years above the bars, as many as fit. */
  let { axis }: { axis: Axis } = $props()

  const LABEL_WIDTH = 44
  let width = $state(0)
  const findLeft = (year: number) => (width * (startOf(year) - axis.first)) / (axis.last + 1 - axis.first)
  const step = $derived(Math.ceil((axis.years.length * LABEL_WIDTH) / Math.max(width, LABEL_WIDTH)))
  const years = $derived(axis.years.filter((year, index) => index % step === 0 && findLeft(year) + LABEL_WIDTH <= width))
</script>

<div class="small dim num" aria-hidden="true" bind:clientWidth={width}>
  {#each years as year (year)}<span style:left="{findLeft(year)}px">{year}</span>{/each}
</div>

<style>
  div {
    position: relative;
    height: 20px;
  }

  span {
    position: absolute;
  }
</style>
