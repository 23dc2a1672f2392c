import type { Concern } from '../api/backups'
import type { Health } from '../api/types'

/** What a person may have to look at, the most important first. The others are `other`. */
const MATTERS = ['postgres', 'ingest', 'derived', 'backups', 'redis'] as const
type Matter = (typeof MATTERS)[number] | 'away' | 'other' | 'withheld'

/** Whether a concern about backups is a step that every new lake still has to take, rather than a fault. */
export const isSetUpStep = (concern: Concern): boolean => concern === 'single' || concern === 'unconfirmed'

/**
 * The one thing that is amiss, or undefined if all is well. Without an answer the lake is away. Members get no details.
 * @param backups the most urgent concern about backups, which are amiss only if it is a fault
 */
export function matterOf(health: Health | undefined, backups?: Concern): Matter | undefined {
  if (!health) return 'away'
  if (!health.parts.length) return health.status === 'up' ? undefined : 'withheld'
  const amiss = health.parts.filter((p) => p.status !== 'up' && (p.name !== 'backups' || (backups && !isSetUpStep(backups)))).map((p) => p.name)
  return MATTERS.find((m) => amiss.includes(m)) ?? (amiss.length ? 'other' : undefined)
}
