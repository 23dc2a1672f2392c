import type { Schemas } from '../schema'
import { getJson } from './http'

export const AUDIT_CATEGORIES = ['sign-ins', 'failures', 'access', 'exports', 'deletions', 'administration', 'llm'] as const
export type AuditCategory = (typeof AUDIT_CATEGORIES)[number]
export type AuditEntry = Schemas['AuditEntry']
export type AuditEntries = Schemas['AuditEntries']

/** One page of the account's log, newest first. An empty category or cursor means none. */
export const listAuditEntries = (category: AuditCategory | '', after: string, signal: AbortSignal): Promise<AuditEntries> =>
  getJson<AuditEntries>(`/api/audit?${new URLSearchParams({ category, after, limit: '50' })}`, signal)
