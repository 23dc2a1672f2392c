import type { Schemas } from '../schema'
import { getJson } from './http'

export type ShardRegion = Schemas['ShardRegion']
export type Strategy = NonNullable<ShardStatus['strategy']>
export type ShardStatus = Schemas['Shards']

export const shardStatus = (): Promise<ShardStatus> => getJson<ShardStatus>('/api/shards')
