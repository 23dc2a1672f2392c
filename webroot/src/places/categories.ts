import { w } from '../words'

const COMMON = [
  'attraction', 'bakery', 'bank', 'bar', 'beach', 'books', 'bus_stop', 'butcher', 'cafe', 'cinema', 'clothes',
  'convenience', 'dentist', 'doctors', 'fast_food', 'fitness_centre', 'fuel', 'guest_house', 'hairdresser', 'hospital', 'hostel', 'hotel',
  'kindergarten', 'library', 'museum', 'park', 'parking', 'pharmacy', 'place_of_worship', 'playground', 'post_office', 'pub', 'restaurant',
  'school', 'shop', 'sports_centre', 'station', 'supermarket', 'swimming_pool', 'theatre', 'university',
]

/** Returns the name of an OpenStreetMap value such as `fast_food`. */
export function formatCategory(category: string): string {
  const names = w.placeNames.categories
  return (Object.hasOwn(names, category) ? names[category] : undefined) ?? category.charAt(0).toUpperCase() + category.slice(1).replaceAll('_', ' ')
}

/** Lists the categories to choose from, including the present one. */
export const listCategories = (present?: string): string[] =>
  [...new Set(present ? [...COMMON, present] : COMMON)].toSorted((a, b) => formatCategory(a).localeCompare(formatCategory(b)))
