import type { AccountMove } from '../api/moves'

/** The moves of one request, of which some are still open. */
export interface OpenBatch {
  id: number
  reason: AccountMove['reason']
  /** The shard that its first move leaves. */
  from: string
  total: number
  /** How many accounts work on their new shard. */
  arrived: number
  /** Those that have begun come first. */
  open: AccountMove[]
}

export const hasArrived = ({ step }: AccountMove): boolean => step === 'cleanup' || step === 'done'

/** The batches with open moves, oldest first. */
export function groupOpenMoves(moves: AccountMove[]): OpenBatch[] {
  const batches = new Map<number, OpenBatch>()
  for (const move of moves) {
    const batch = batches.get(move.batch) ?? { id: move.batch, reason: move.reason, from: move.from, total: 0, arrived: 0, open: [] }
    batch.total++
    if (hasArrived(move)) batch.arrived++
    if (!move.finished) batch.open.push(move)
    batches.set(move.batch, batch)
  }
  const rank = (move: AccountMove): number => (move.step === 'queued' ? 2 : hasArrived(move) && !move.problem ? 1 : 0)
  for (const { open } of batches.values()) open.sort((a, b) => rank(a) - rank(b))
  return [...batches.values()].filter(({ open }) => open.length)
}

/** The finished moves, the latest first. */
export const listFinishedMoves = (moves: AccountMove[]): AccountMove[] =>
  moves.filter(({ finished }) => finished).sort((a, b) => Date.parse(b.finished ?? '') - Date.parse(a.finished ?? ''))
