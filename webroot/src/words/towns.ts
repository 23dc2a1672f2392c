import { w } from './index'

type Json = Record<string, unknown>

/** Photos and the ends of moves name a town without its country. It is taken to be the one last seen with that name. */
const countries = new Map<string, string>()

/** A town's name in the page's language. The country tells Naples in Italy from Naples in Florida. */
export function townName(name: string, country = countries.get(name)): string {
  const names = w.search.townNames
  const key = country === undefined ? Object.keys(names).find((id) => id.slice(3) === name) : `${country}.${name}`
  return names[key ?? ''] ?? name
}

/** An ID such as `PT.Lisbon` with the name in the page's language. */
export const translateTownId = (id: string): string => id.slice(0, 3) + townName(id.slice(3), id.slice(0, 2))

/** The objects that name a town, each with the field that has the name. */
function* mentions(value: unknown, parentKey = ''): Generator<[Json, string]> {
  if (typeof value !== 'object' || !value) return
  if (Array.isArray(value)) {
    for (const element of value) if (typeof element === 'object') yield* mentions(element, parentKey)
    return
  }
  const field = parentKey === 'towns' ? 'name' : 'town'
  if (typeof (value as Json)[field] === 'string') yield [value as Json, field]
  for (const [key, child] of Object.entries(value)) if (typeof child === 'object') yield* mentions(child, key)
}

function countryOf(object: Json): string | undefined {
  const code = object.country_code ?? object.countryCode ?? object.country
  return typeof code === 'string' && code.length === 2 ? code : undefined
}

/** The lake names a place after its town, as in "Work 2 in Lisbon", and the end of a move by the town alone. */
function renamePlace(place: Json, field: string, town: string, translated: string): void {
  const name = place[field]
  if (name === town && !place.id) place[field] = translated
  else if (typeof name === 'string' && /^(Home|Work|Place)( \d+)? in /.test(name)) place[field] = name.replace(` in ${town}`, ` in ${translated}`)
}

/** Changes the towns in a response to the page's language, so that every page shows and compares the same names. */
export function translateTowns<T>(response: T): T {
  if (!Object.keys(w.search.townNames).length) return response
  const found = [...mentions(response)]
  for (const [object, field] of found) {
    const country = countryOf(object)
    if (country) countries.set(object[field] as string, country)
  }
  for (const [object, field] of found) {
    const town = object[field] as string
    const translated = townName(town, countryOf(object))
    if (translated === town) continue
    object[field] = translated
    renamePlace(object, object.kind === 'place' ? 'title' : 'name', town, translated)
    if (typeof object.place === 'object' && object.place) renamePlace(object.place as Json, 'name', town, translated)
  }
  return response
}
