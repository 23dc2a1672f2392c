import { getJson, patchJson, send } from './http'

export type RuleName =
  | 'database-down' | 'quorum-lost' | 'disk-filling' | 'backup-overdue' | 'archive-failing' | 'certificate-expiring' | 'device-silent' | 'live-rejects'
  | 'import-failed' | 'import-stuck' | 'import-rejects' | 'consumer-lagging' | 'replica-lagging' | 'replica-down' | 'shard-unreachable'

/** The facts of an alert. Which are present depends on its rule; see docs/operating/alerts.md. */
export interface AlertFacts {
  host: string
  folder: 'data' | 'database' | 'backup' | 'archive'
  percent: number
  free_mb: number
  hours_left?: number
  waiting_mb?: number
  device: string
  name: string
  last?: string
  started: string
  rejected: number
  total: number
  consumer: string
  standby: string
  lag_mb: number
  shard: string
}

export interface Alert {
  id: string
  rule: RuleName
  severity: 'warning' | 'critical'
  state: 'firing' | 'dismissed' | 'silenced' | 'resolved'
  started: string
  resolved?: string
  silenced_until?: string
  parameters: AlertFacts
}

export interface AlertRule {
  rule: RuleName
  enabled: boolean
  threshold: number
  unit: 'minutes' | 'hours' | 'days' | 'percent' | 'MB'
  default: number
  min: number
  max: number
}

export interface Delivery {
  at: string
  outcome: 'delivered' | 'partly-delivered' | 'refused' | 'redirected' | 'login-failed' | 'timeout' | 'unreachable' | 'host-unknown' | 'tls-failed'
  status: number
}

export interface AlertReceiver {
  name: 'ntfy' | 'email' | 'webhook'
  target: string
  delivered: number
  dropped: number
  waiting: number
  last?: Delivery
}

export interface AlertOverview {
  alerts: Alert[]
  /** False while the database cannot be read. */
  current: boolean
  rules: AlertRule[]
  receivers: AlertReceiver[]
}

const PATH = '/api/alerts'

export const alertOverview = () => getJson<AlertOverview>(PATH)

export const checkAlerts = () => send(`${PATH}/check`, { method: 'POST' })

/** Silences an alert for some minutes, or dismisses it without them. */
export const muteAlert = (id: string, minutes?: number) => send(`${PATH}/${id}/mute`, { method: 'PUT', body: JSON.stringify({ minutes }) })

export const unmuteAlert = (id: string) => send(`${PATH}/${id}/mute`, { method: 'DELETE' })

export const changeRule = (rule: RuleName, change: { enabled?: boolean; threshold?: number }) => patchJson<AlertRule>(`${PATH}/rules/${rule}`, change)

export const testReceiver = async (name: string) => ((await (await send(`${PATH}/receivers/${name}/test`, { method: 'POST' })).json()) as { last: Delivery }).last
