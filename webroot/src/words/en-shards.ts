import { count, plural } from '../logic/format'

/** The shards on the Cluster page, and what members see of them. */
export const shards = {
  title: 'Shards',
  loading: 'Asking the shards…',
  single: '*This shard runs on one machine*',
  none: 'All accounts are in this lake. With shards, you can spread them over several lakes, or keep them in a region.',
  tryIt: 'Try three shards on this machine',
  columns: { shard: 'Shard', health: 'Health', members: 'Members', size: 'Database', version: 'Version' },
  states: { up: 'Healthy', degraded: 'Needs attention', down: 'Down', unreachable: 'Unreachable' },
  coordinator: 'Coordinator',
  thisShard: 'This shard',

  strategy: 'Strategy',
  strategies: {
    hash: 'Hash: accounts are spread evenly.',
    range: 'Range: accounts are placed by their number.',
    region: 'Region: accounts are placed by the member’s home.',
  },
  newOnly: 'This applies to new accounts only.',
  onCoordinator: 'The coordinator places new accounts. Open its address to see the strategy.',
  share: (percent: string) => `${percent} of new accounts`,
  range: (from: number, to: number | null) => (to === null ? `Accounts from ${count(from)}` : `Accounts ${count(from)} to ${count(to)}`),
  polygons: (n: number) => plural(n, 'polygon'),
  map: 'Map of the regions. Countries are marked at their capitals.',
  fallback: (shard: string) => `All other homes go to ${shard}.`,
  noFallback: 'A member whose home is in no region cannot be added.',

  account: {
    moving: 'Your account is being moved to another server, so this change was not saved. Try again in a moment.',
    moved: (host: string) => `Your account has moved to ${host}.`,
    go: 'Continue there',
    arrived: (host: string) => `Your account has moved to ${host}. Please update your bookmarks.`,
  },
  devices: {
    forwarded: (shard: string, url: string) => `This device still sends through the shard ${shard} at ${url}.`,
    removed: (shard: string) => `This device cannot send, because the shard ${shard} has been removed.`,
    change: (url: string) => `Change the address in its app to ${url}.`,
    mqtt: (shard: string, host: string) => `This device must be set up again. It uses MQTT on the shard ${shard}, which is not forwarded. Change the host in its app to ${host}, and check the port.`,
    sameKey: 'The key stays the same.',
  },
}
