-- Items of a period that touch an area ($9, EWKB).
select %1$s, coalesce(i.t_start, case when isfinite(i.t) then i.t else '%4$s' end) as start
from (select distinct i.stream, i.t, i.id
      from item i
      join stream s on s.shard_key = $1 and s.id = i.stream and ($5::text[] = '{}' or s.kind = any ($5::text[]))
      where i.shard_key = $1 and st_intersects(i.geom, st_geomfromewkb($9::bytea))) k
cross join lateral item_shown($1, k.stream, k.t, k.id) i
where i.replaced_by is null and st_intersects(i.geom, st_geomfromewkb($9::bytea))
  and ($4::boolean
       or isfinite(coalesce(i.t_start, i.t)) and coalesce(i.t_start, i.t) < $3::timestamptz
          and (coalesce(i.t_start, i.t) >= $2::timestamptz or i.t_end > $2::timestamptz))
