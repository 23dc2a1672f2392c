-- Of each of these devices that exists: when its last message came, and the time of its newest position.
-- A journal of a day to come is from a clock that was wrong.
select d.id, coalesce(j.last, 0), coalesce(j.newest, 0)
from live_device d
left join lateral (
    select last, newest from journal j
    where j.shard_key = d.shard_key and j.device = d.id and j.day <= current_date + 1
    order by day desc limit 1
) j on true
where d.shard_key = ? and d.id = any (?)
