import { saveCorrections } from '../state/corrections.svelte'
import { FormDraft } from '../state/form-draft.svelte'
import { w } from '../words'
import { formatCategory } from './categories'

export type PlaceName = { name: string; category: string }

/** All forms that rename a place share its draft. */
export const createNameDraft = (placeId: string, saved: () => PlaceName): FormDraft<PlaceName> => new FormDraft(`place-name:${placeId}`, saved)

export const describeName = ({ name, category }: PlaceName): string => [name, formatCategory(category)].filter(Boolean).join(' · ')

/** Saves the name and category of the place at a position. Returns whether the form is done with. */
export function saveName(draft: FormDraft<PlaceName>, { lon, lat }: { lon: number; lat: number }): Promise<boolean> {
  const name = () => draft.values.name.trim()
  return saveCorrections(draft, () => [{ kind: 'name-place', lon, lat, name: name(), category: draft.values.category, seen: { ...draft.seen } }], w.place.renamed(name()))
}
