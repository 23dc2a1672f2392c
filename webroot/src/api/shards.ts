import { getJson } from './http'

export interface Shard {
  name: string
  url: string
  coordinator: boolean
  status: 'up' | 'degraded' | 'down' | 'unreachable'
  problem: string | null
  version: string | null
  /** The number of members. */
  accounts: number | null
  /** The size of the database. */
  bytes: number | null
}

export interface ShardRegion {
  shard: string
  countries: string[]
  area: { type: 'MultiPolygon'; coordinates: [lon: number, lat: number][][][] } | null
}

/** How the coordinator places new accounts. */
export type Strategy =
  | { kind: 'hash'; buckets: Record<string, number> }
  | { kind: 'range'; ranges: { shard: string; from: number; to: number | null }[] }
  | { kind: 'region'; regions: ShardRegion[]; fallback: string | null }

export interface ShardStatus {
  role: 'standalone' | 'coordinator' | 'shard'
  /** The shard that serves this page. */
  name: string | null
  shards: Shard[]
  /** Only the coordinator has one. */
  strategy: Strategy | null
}

export const shardStatus = (): Promise<ShardStatus> => getJson<ShardStatus>('/api/shards')
