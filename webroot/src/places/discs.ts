import type { Place } from '../api/types'
import type { Colour, Disc } from '../map/scene'

/** Up to so many places all have a label, however rarely they were visited. */
const FEW = 20

/** Places as discs, as large as the number of visits. @param first the id of the one whose name matters most */
export const placeDiscs = (places: Place[], first?: string): Disc[] =>
  places.map((p) => ({
    id: p.id, at: [p.lon, p.lat], radius: 3 + Math.min(15, Math.sqrt(p.visits) * 0.55), colour: `--town${p.hue}` as Colour, name: p.name,
    rank: p.id === first ? -1e9 : -p.minutes, isRare: places.length > FEW && p.visits < 3 && p.id !== first,
  }))
