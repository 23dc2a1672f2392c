select d.*, exists (select from account a where a.shard_key = d.shard_key and a.disabled) as disabled
from live_device d
where key_hash = $1
