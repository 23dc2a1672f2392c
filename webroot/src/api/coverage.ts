import type { ResponseOf, Schemas } from '../schema'
import { getJson } from './http'

export type CoveredSource = Schemas['CoveredSource']
export type SourceCoverage = ResponseOf<'/api/sources/coverage'>

export const fetchCoverage = (signal: AbortSignal): Promise<SourceCoverage> => getJson('/api/sources/coverage', signal)
