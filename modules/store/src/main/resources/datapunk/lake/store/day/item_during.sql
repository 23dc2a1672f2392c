-- Items that lie in a time (UTC milliseconds), at least in part. COPY takes no parameters; these are all numbers.
with asked as (
    select %1$d as shard, %2$d as stream, to_timestamp(%3$d / 1000.0) as begins, to_timestamp(%4$d / 1000.0) as ends
)
select i.t, i.id, i.payload, coalesce(i.t_start, i.t), coalesce(i.t_end, i.t_start, i.t)
from asked a
join stored_item i on i.shard_key = a.shard and i.stream = a.stream and i.t < a.ends
    and i.t >= a.begins - interval '24 hours'
union
select i.t, i.id, i.payload, coalesce(i.t_start, i.t), i.t_end
from asked a
join stored_item i on i.shard_key = a.shard and i.stream = a.stream and i.t < a.ends and isfinite(i.t)
    and i.t_end > a.begins and i.t_end - coalesce(i.t_start, i.t) > interval '24 hours'
union
select i.t, i.id, i.payload, i.t_start, coalesce(i.t_end, i.t_start)
from asked a join stored_item i on i.shard_key = a.shard and i.stream = a.stream and i.t = '-infinity'
    and i.t_start < a.ends and coalesce(i.t_end, i.t_start) >= a.begins
