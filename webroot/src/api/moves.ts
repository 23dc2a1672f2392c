import { getJson, postJson, send } from './http'

export type MoveStep = 'queued' | 'originals' | 'fence' | 'rows' | 'switch' | 'cleanup' | 'done' | 'aborted' | 'failed'

/** The move of an account to another shard. openapi.yaml explains the members. */
export interface AccountMove {
  id: number
  /** Shared by the moves of one request. */
  batch: number
  account: number
  name: string | null
  from: string
  to: string
  url: string | null
  reason: 'move' | 'rebalance' | 'drain'
  step: MoveStep
  abortable: boolean
  bytes: number
  copiedBytes: number
  pauseMillis: number | null
  problem: string | null
  finished: string | null
}

/** The numbers are null if the account's shard is unreachable. */
export interface PlannedMove {
  account: number
  name: string
  from: string
  to: string
  bytes: number | null
  mqttDevices: number | null
  blockers: { code: string; detail: string }[]
}

export interface MovePlan {
  moves: PlannedMove[]
  unplaced: { account: number; name: string; shard: string; reason: string }[]
}

export interface QueuedMoves {
  moves: AccountMove[]
  skipped: PlannedMove[]
  unplaced: MovePlan['unplaced']
}

const MOVES = '/api/shards/moves'

export const readPlan = (): Promise<MovePlan> => getJson('/api/shards/plan')
export const listMoves = async (): Promise<AccountMove[]> => (await getJson<{ moves: AccountMove[] }>(MOVES)).moves
export const rebalance = async (): Promise<QueuedMoves> => (await (await postJson(MOVES, { rebalance: true })).json()) as QueuedMoves
export const abortMove = (id: number): Promise<Response> => send(`${MOVES}/${id}`, { method: 'DELETE' })
export const abortAllMoves = (): Promise<Response> => send(MOVES, { method: 'DELETE' })
