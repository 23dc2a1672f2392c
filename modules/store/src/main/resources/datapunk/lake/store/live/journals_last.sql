-- Of each of these devices that exists: when its last message came, and the time of its newest position.
select d.id, coalesce(j.last, 0), coalesce(j.newest, 0)
from live_device d
left join lateral (
    select last, newest from journal j where j.shard_key = d.shard_key and j.device = d.id order by day desc limit 1
) j on true
where d.shard_key = ? and d.id = any (?)
