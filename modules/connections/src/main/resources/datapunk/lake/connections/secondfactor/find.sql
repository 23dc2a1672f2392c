select id, sealed_secret, enabled, last_step, recovery_hashes, failures, clock_timestamp() as now,
       greatest(0, floor(extract(epoch from clock_timestamp() - failed))) as seconds_since_failure
from second_factor
where shard_key = ?
