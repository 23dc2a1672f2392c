import { getJson } from './http'

export interface ClusterNode {
  name: string
  address: string
  role: 'primary' | 'sync_standby' | 'standby' | 'not_replicating' | 'unreachable' | 'none'
  timeline: number | null
  lag_bytes: number | null
  etcd: 'up' | 'no_majority' | 'down' | 'none'
  redis: 'primary' | 'replica' | 'down' | 'none'
}

export interface ClusterProblem {
  code: string
  subject: string
  message: string
}

export interface Cluster {
  clustered: true
  state: 'healthy' | 'degraded' | 'read_only' | 'unavailable'
  primary: string | null
  durability: 'quorum' | 'available' | 'asynchronous'
  quorum: { required: number; copies: number }
  etcd: { members: number; up: number }
  nodes: ClusterNode[]
  slots: { name: string; active: boolean; retained_bytes: number }[]
  archive: { age_seconds: number | null; waiting: number; failing: boolean } | null
  problems: ClusterProblem[]
}

export type ClusterStatus = Cluster | { clustered: false }

export const clusterStatus = () => getJson<ClusterStatus>('/api/cluster')
