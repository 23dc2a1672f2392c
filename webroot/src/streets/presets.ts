/** A public tile service whose terms allow use without registration. Nothing is requested until the owner chooses it. */
export const PRESET = {
  name: 'OpenFreeMap',
  /** The service answers any version in the path with its current tiles, in the OpenMapTiles schema. */
  url: 'https://tiles.openfreemap.org/planet/latest/{z}/{x}/{y}.pbf',
  attribution: 'OpenFreeMap © OpenMapTiles Data from OpenStreetMap',
  terms: 'https://openfreemap.org/tos/',
  privacy: 'https://openfreemap.org/privacy/',
}
