with shown as (
    delete from item i using item_gone g
    where i.shard_key = %1$d and i.stream = %2$d and i.t = g.t and i.id = g.id and i.payload = g.payload
    returning coalesce(i.t_start, i.t) as t_start, i.t_end, i.t_start is not null as moved
), hidden as (
    delete from hidden_item i using item_gone g
    where i.shard_key = %1$d and i.stream = %2$d and i.t = g.t and i.id = g.id and i.payload = g.payload
)
select distinct floor(extract(epoch from t_start) / 86400)::int,
       floor((extract(epoch from greatest(t_end - interval '1 millisecond', t_start))) / 86400)::int
from shown
where t_end is not null or moved
