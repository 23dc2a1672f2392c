with gone as (
    delete from live_device where shard_key = ? and id = ? returning shard_key, id
)
delete from device d using gone where d.shard_key = gone.shard_key and d.live = gone.id
