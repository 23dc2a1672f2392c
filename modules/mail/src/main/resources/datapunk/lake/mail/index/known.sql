select u.key, k.thread
from unnest(?::bigint[]) u(key)
cross join lateral (select thread from mail_key where shard_key = ? and key = u.key limit 1) k
