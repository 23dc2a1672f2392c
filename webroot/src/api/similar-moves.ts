import type { Schemas } from '../schema'
import { getJson } from './http'

export type SimilarMoves = Schemas['SimilarMoves']

/** Lists as many moves that resemble the one in a period as one request can correct. */
export const listSimilarMoves = (from: string, to: string): Promise<SimilarMoves> =>
  getJson<SimilarMoves>(`/api/moves/similar?${new URLSearchParams({ from, to, limit: '100' }).toString()}`)
