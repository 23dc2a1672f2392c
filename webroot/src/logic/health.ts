import type { Health } from '../api/types'

/** What a person may have to look at, the most important first. The others are `other`. */
const MATTERS = ['postgres', 'ingest', 'derived', 'backups', 'redis'] as const
type Matter = (typeof MATTERS)[number] | 'away' | 'other' | 'withheld'

/** The one thing that is amiss, or undefined if all is well. Without an answer the lake is away. Members get no details. */
export function matterOf(health: Health | undefined): Matter | undefined {
  if (!health) return 'away'
  if (!health.parts.length) return health.status === 'up' ? undefined : 'withheld'
  const amiss = health.parts.filter((p) => p.status !== 'up').map((p) => p.name)
  return MATTERS.find((m) => amiss.includes(m)) ?? (amiss.length ? 'other' : undefined)
}
