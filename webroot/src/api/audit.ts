import { getJson } from './http'

export const AUDIT_CATEGORIES = ['sign-ins', 'failures', 'access', 'exports', 'deletions', 'administration'] as const
export type AuditCategory = (typeof AUDIT_CATEGORIES)[number]

/** One entry of the audit log. `member` is the affected account in the administrator's log, without a name once it is deleted. */
export interface AuditEntry {
  id: string
  time: string
  action: string
  category: AuditCategory
  actor: 'member' | 'administrator' | 'command-line' | 'unknown'
  address: string | null
  browser: string | null
  subject: string | null
  member: { id: number; name: string | null } | null
  count: number
}

export interface AuditEntries {
  entries: AuditEntry[]
  next: string | null
}

/** One page of the account's log, newest first. An empty category or cursor means none. */
export const listAuditEntries = (category: AuditCategory | '', after: string, signal: AbortSignal): Promise<AuditEntries> =>
  getJson<AuditEntries>(`/api/audit?${new URLSearchParams({ category, after, limit: '50' })}`, signal)
