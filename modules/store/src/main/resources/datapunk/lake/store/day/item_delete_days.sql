-- The first and last day of each span that is not only on the item's own day.
with gone as (
    delete from item where %1$s returning coalesce(t_start, t) as t_start, t_end, t_start is not null as moved
), hidden as (
    delete from hidden_item where %1$s
)
select distinct floor(extract(epoch from t_start) / 86400)::int,
       floor((extract(epoch from greatest(t_end - interval '1 millisecond', t_start))) / 86400)::int
from gone
where t_end is not null or moved
