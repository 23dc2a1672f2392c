import type { ResponseOf, Schemas } from '../schema'
import type { AlertFacts } from '../words/en-alerts'
import { getJson, patchJson, send } from './http'

export type RuleName = Schemas['AlertRuleName']
export type Alert = Schemas['Alert'] & { parameters: AlertFacts }
export type AlertRule = Schemas['AlertRule']
export type Delivery = NonNullable<AlertReceiver['last']>
export type AlertReceiver = Schemas['AlertReceiver']
export type AlertOverview = Omit<Schemas['AlertOverview'], 'alerts'> & { alerts: Alert[] }

const PATH = '/api/alerts'

export const alertOverview = () => getJson<AlertOverview>(PATH)

export const checkAlerts = () => send(`${PATH}/check`, { method: 'POST' })

/** Silences an alert for some minutes, or dismisses it without them. */
export const muteAlert = (id: string, minutes?: number) => send(`${PATH}/${id}/mute`, { method: 'PUT', body: JSON.stringify({ minutes }) })

export const unmuteAlert = (id: string) => send(`${PATH}/${id}/mute`, { method: 'DELETE' })

export const changeRule = (rule: RuleName, change: { enabled?: boolean; threshold?: number; seen?: { threshold: number } }) => patchJson<AlertRule>(`${PATH}/rules/${rule}`, change)

export const testReceiver = async (name: string) => ((await (await send(`${PATH}/receivers/${name}/test`, { method: 'POST' })).json()) as ResponseOf<'/api/alerts/receivers/{name}/test', 'post'>).last
