-- Takes the next import whose unwanted kinds have to be removed again.
update import set replay = false
where (shard_key, id) = (
    select shard_key, id from import where shard_key = ? and replay and status in ('done', 'failed', 'cancelled') limit 1)
returning id, without
