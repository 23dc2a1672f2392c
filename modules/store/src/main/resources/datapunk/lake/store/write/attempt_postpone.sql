with cancelled as (
    update import set cancelled = true
    where shard_key = ? and id = ? and automatic and status in ('queued', 'running', 'waiting')
    returning shard_key, replaces
)
update import i set attempt = null from cancelled c where i.shard_key = c.shard_key and i.id = c.replaces
