import type { Circle, Ring } from '../api/geofences'
import type { Area, Zone, ZoneChange } from '../api/privacy-zones'
import type { Place } from '../api/types'
import { distance, type LonLat } from '../logic/geo'
import { partsOf, rounded, wrapped } from '../logic/geofences'
import { w } from '../words'

/** In metres, as on the server. */
export const ZONE_RADIUS = { min: 200, max: 5000 }
/** A home is named after a place within so many metres. */
const PLACE_REACH = 50

export const centreOf = ({ lon, lat }: Pick<Area, 'lon' | 'lat'>): LonLat => [lon, lat]

export const circleOf = ({ lon, lat, radius }: Area): Circle => ({ shape: 'circle', lon, lat, radius })

export const circleAt = ([lon, lat]: LonLat, radius = ZONE_RADIUS.min): Circle => circleOf({ lon: rounded(wrapped(lon), 6), lat: rounded(lat, 6), radius })

export const outlineOf = (area: Area): Ring => partsOf(circleOf(area)).flat(2)

/** The nearest radius that the server accepts. */
export const allowedRadius = (radius: number): number => Math.round(Math.min(ZONE_RADIUS.max, Math.max(ZONE_RADIUS.min, radius)))

/** The smallest zone that contains a position. */
export const zoneAt = (all: Zone[], at: LonLat): Zone | undefined =>
  all.filter((zone) => distance(centreOf(zone), at) <= zone.radius).sort((a, b) => a.radius - b.radius)[0]

/** The name of a zone. A home without one is named after its place. */
export function zoneName(zone: Zone, places: Pick<Place, 'name' | 'lon' | 'lat'>[] = []): string {
  if (zone.name) return zone.name
  const away = (place: Pick<Area, 'lon' | 'lat'>) => distance(centreOf(zone), centreOf(place))
  const [nearest] = places.filter((place) => away(place) < PLACE_REACH).sort((a, b) => away(a) - away(b))
  return nearest?.name ?? w.sharing.zones.home
}

/** The fields that differ from a zone, or all of them for a new one. An empty name is left out. */
export function changeOf(zone: Zone | undefined, name: string, { lon, lat, radius }: Area): ZoneChange {
  return {
    ...(name && name !== zone?.name && { name }),
    ...((lon !== zone?.lon || lat !== zone.lat) && { lon, lat }),
    ...(radius !== zone?.radius && { radius }),
  }
}
