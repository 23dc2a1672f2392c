-- Grouped by time, because a join would read all items without a time once for each that goes.
with gone as materialized (
    select t, jsonb_object_agg(concat(id, payload), true) as versions from item_gone group by t
), shown as (
    delete from item i where ctid = any (array(
        select o.ctid from gone g, lateral (
            select ctid from item
            where shard_key = %1$d and stream = %2$d and t = g.t and g.versions -> concat(id, payload) is not null offset 0) o))
    returning coalesce(i.t_start, i.t) as t_start, i.t_end, i.t_start is not null as moved
), hidden as (
    delete from hidden_item i where ctid = any (array(
        select o.ctid from gone g, lateral (
            select ctid from hidden_item
            where shard_key = %1$d and stream = %2$d and t = g.t and g.versions -> concat(id, payload) is not null offset 0) o))
)
select distinct floor(extract(epoch from t_start) / 86400)::int,
       floor((extract(epoch from greatest(t_end - interval '1 millisecond', t_start))) / 86400)::int
from shown
where t_end is not null or moved
