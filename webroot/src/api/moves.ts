import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, send } from './http'

export type MoveStep = AccountMove['step']
export type AccountMove = Schemas['AccountMove']
export type MovePlan = ResponseOf<'/api/shards/plan'>
export type QueuedMoves = ResponseOf<'/api/shards/moves', 'post'>

const MOVES = '/api/shards/moves'

export const readPlan = (): Promise<MovePlan> => getJson('/api/shards/plan')
export const listMoves = async (): Promise<AccountMove[]> => (await getJson<ResponseOf<typeof MOVES>>(MOVES)).moves
export const rebalance = async (): Promise<QueuedMoves> => (await (await postJson(MOVES, { rebalance: true })).json()) as QueuedMoves
export const abortMove = (id: number): Promise<Response> => send(`${MOVES}/${id}`, { method: 'DELETE' })
export const abortAllMoves = (): Promise<Response> => send(MOVES, { method: 'DELETE' })
