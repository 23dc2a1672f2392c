import type { Position } from './devices'
import { getJson, putJson } from './http'

/** An account that shares its position. `battery` is in percent. */
export interface Member {
  account: number
  name: string
  self: boolean
  position: (Position & { ageSeconds: number }) | null
  battery: number | null
}

/** Without a `device`, the newest position of the account's own devices is shared. */
export interface Sharing {
  sharing: boolean
  device: string | null
}

/** `members` is empty unless the caller shares, and then includes the caller. */
export type Family = Sharing & { members: Member[] }

const PATH = '/api/family'

export const read = (signal: AbortSignal): Promise<Family> => getJson(PATH, signal)

export const share = (choice: Sharing): Promise<Family> => putJson(PATH, choice)
