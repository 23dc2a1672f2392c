with gone as (
    delete from live_device where shard_key = ? and id = ? returning shard_key, id
), alerts as (
    delete from alert using gone where subject = gone.shard_key || '/live.' || gone.id
), mutes as (
    delete from alert_mute using gone where subject = gone.shard_key || '/live.' || gone.id
)
delete from device d using gone where d.shard_key = gone.shard_key and d.live = gone.id
