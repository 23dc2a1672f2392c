import { describe, expect, it } from 'vitest'
import type { Figures, Stage, Step } from '../api/pipeline'
import { activity, bars, nearest, place, valueText } from './figures'

const IDLE: Figures = { records: 0, rate: 0, rejects: 0, batches: 0, latency_ms: null, queue: 0 }
const HOUR = { from: '2026-03-01T12:00:00Z', to: '2026-03-01T13:00:00Z', step_seconds: 60 }
const step = (minute: string, rate: number | null): Step => ({ ...IDLE, start: `2026-03-01T12:${minute}:00Z`, rate })
const stage = (path: Stage['path'], recent: Partial<Figures>): Stage => ({ path, stage: 'read', recent: { ...IDLE, ...recent }, total: IDLE, history: [] })

describe('pipeline figures', () => {
  it('never rounds activity to zero', () => {
    expect([null, 0, 0.0003, 0.0167, 2.54, 16_666.7].map((rate) => valueText('rate', rate))).toEqual(['–', '0/s', '<0.01/s', '0.02/s', '2.5/s', '16,667/s'])
    expect(valueText('latency_ms', 0.02)).toMatch(/^<0\.1\sms$/)
  })

  it('names the active paths, including one that only has a queue', () => {
    expect(activity([stage('import', {}), stage('live', {})])).toBe('idle')
    expect(activity([stage('import', { queue: 1 }), stage('live', {})])).toBe('import')
    expect(activity([stage('import', {}), stage('live', { batches: 1 })])).toBe('live')
    expect(activity([stage('import', { records: 5 }), stage('live', { batches: 1 })])).toBe('both')
  })

  it('scales bars to the peak and skips steps without a value', () => {
    const history = [step('00', 50), step('10', 0), step('20', null), step('59', 100)]
    expect(bars(history, 'rate', HOUR, 600, 40)).toBe('M0.0 40v-20.0h9.0V40zM590.0 40v-40.0h9.0V40z')
  })

  it('keeps a narrow last step visible and inside the chart', () => {
    expect(place(step('59', 1), HOUR, 60)).toEqual({ x: 58, width: 2 })
  })

  it('finds the nearest step', () => {
    expect(nearest([step('00', 1), step('30', 1)], HOUR, 600, 200)).toBe(1)
    expect(nearest([], HOUR, 600, 200)).toBe(-1)
  })
})
