select (extract(epoch from t_start) * 1000)::bigint, (extract(epoch from t_end) * 1000)::bigint, lon, lat
from (
    select t_start, t_end, lon, lat from stay where shard_key = $1
    union all
    select e.t, e.t, e.lon, e.lat
    from move m
    cross join lateral (values (m.t_start, m.path[1], m.path[2]),
                               (m.t_end, m.path[cardinality(m.path) - 1], m.path[cardinality(m.path)])) e(t, lon, lat)
    -- The stay next to a move is more exact than the end of its path.
    where m.shard_key = $1 and e.lon is not null
      and not exists (select from (select t_end from stay where shard_key = $1 and t_start <= e.t
                                   order by t_start desc limit 1) y where y.t_end >= e.t)
) p
order by t_start, t_end
