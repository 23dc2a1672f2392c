import type { ResponseOf, Schemas } from '../schema'
import { getJson } from './http'

export type ClusterNode = Cluster['nodes'][number]
export type Cluster = Schemas['Cluster']
export type ClusterStatus = ResponseOf<'/api/cluster'>

export const clusterStatus = () => getJson<ClusterStatus>('/api/cluster')
