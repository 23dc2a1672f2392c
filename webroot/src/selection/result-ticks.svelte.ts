import { SvelteMap } from 'svelte/reactivity'
import type { Row } from '../logic/search-rows'
import { isTicked, type Ticks } from '../logic/selection'

/** The ticks on the results of one search. */
export class ResultTicks implements Ticks {
  /** Whether the results have check boxes. */
  isActive = $state(false)
  isAll = $state(false)
  readonly toggled = new SvelteMap<string, Row>()

  has(row: Row): boolean {
    return isTicked(row, this)
  }

  toggle(row: Row): void {
    if (!this.toggled.delete(row.key)) this.toggled.set(row.key, row)
  }

  setAll(isAll: boolean): void {
    this.isAll = isAll
    this.toggled.clear()
  }

  end(): void {
    this.setAll(false)
    this.isActive = false
  }
}
