import { expect, test } from 'vitest'
import type { AccountMove, MoveStep } from '../api/moves'
import { groupOpenMoves, listFinishedMoves } from './moves'

const move = (id: number, batch: number, step: MoveStep, finished: string | null = null): AccountMove => ({
  id, batch, step, finished, account: id, name: null, from: 'main', to: 'eu', url: null, reason: 'rebalance', abortable: false, bytes: 0, copiedBytes: 0, pauseMillis: null, problem: null, history: {}, created: '',
})

const MOVES = [
  move(1, 1, 'done', '2026-01-01T10:00:00Z'),
  move(2, 2, 'failed', '2026-01-02T10:00:00.5Z'),
  move(3, 2, 'done', '2026-01-02T10:00:00Z'),
  move(4, 2, 'cleanup'),
  move(5, 2, 'queued'),
  move(6, 2, 'rows'),
]

test('a batch counts arrived accounts but not failed moves, and lists the running move first', () => {
  expect(groupOpenMoves(MOVES).map(({ id, arrived, total, open }) => [id, arrived, total, open.map((one) => one.id)])).toEqual([[2, 2, 5, [6, 4, 5]]])
})

test('finished moves come latest first', () => expect(listFinishedMoves(MOVES).map(({ id }) => id)).toEqual([2, 3, 1]))
