import { chooseModel, listModels } from '../api/search'
import { BUNDLED } from '../logic/search-models'
import { Polled } from './polled.svelte'

/** The embedding models, for the administrator. The settings and the suggestion share them, so that a choice ends the suggestion. */
export const searchModels = new Polled(listModels, 1000)

let isRequested = false

/** Loads the models at most once per page load, because the server samples the index for its suggestion. */
export function loadSuggestion(): void {
  if (!isRequested && !searchModels.latest) void searchModels.load()
  isRequested = true
}

/** Ends the suggestion for good by choosing the bundled model, unless a model has been chosen elsewhere since it appeared. */
export async function declineSuggestion(): Promise<void> {
  const current = await listModels()
  searchModels.set(current.suggested ? await chooseModel(BUNDLED) : current)
}
