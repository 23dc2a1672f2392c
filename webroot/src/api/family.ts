import type { Schemas } from '../schema'
import { getJson, putJson } from './http'

export type Member = Family['members'][number]
export type LocatedMember = Member & { position: NonNullable<Member['position']> }
export type Family = Schemas['Family']

/** Without a `device`, the newest position of the account's own devices is shared. */
export type Sharing = Pick<Family, 'sharing' | 'device'>

const PATH = '/api/family'

export const read = (signal: AbortSignal): Promise<Family> => getJson(PATH, signal)

export const share = (choice: Sharing): Promise<Family> => putJson(PATH, choice)
