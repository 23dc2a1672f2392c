-- Items of a period: those that start in it …
select %1$s, i.t as start
from stream s
cross join lateral (
    select i.*
    from (
        -- of several payloads under one key, the first in this order is shown
        select i.*, (lag(i.t) over w, lag(i.id) over w) is distinct from (i.t, i.id) as shown
        from current_item i
        where i.shard_key = $1 and i.stream = s.id and i.t >= $2::timestamptz and i.t < $3::timestamptz
          and i.t %3$s= $6::timestamptz and (i.t, i.id) %3$s ($6::timestamptz, $7::uuid)
        window w as (order by i.t %2$s, i.id %2$s, i.stated desc, i.payload desc)
    ) i
    where i.shown
    order by i.t %2$s, i.id %2$s
    limit $8
) i
where s.shard_key = $1 and s.kind <> 'fix' and ($5::text[] = '{}' or s.kind = any ($5::text[]))
union all
-- … those that have begun before and not ended: nearly all within a day before, the few others have an index of their
-- own; and those whose time can change …
select %1$s, coalesce(i.t_start, i.t)
from (select i.stream, i.t, i.id
      from stream s
      join item i on i.shard_key = $1 and i.stream = s.id and i.t >= $2::timestamptz - interval '24 hours'
          and i.t < $2::timestamptz and i.t_end > $2::timestamptz
      where s.shard_key = $1 and ($5::text[] = '{}' or s.kind = any ($5::text[]))
      union
      -- Limited to streams only afterwards: with them, an index of all items would look better than these two.
      select i.stream, i.t, i.id
      from (select i.stream, i.t, i.id
            from item i
            where i.shard_key = $1 and i.t_end > $2::timestamptz and coalesce(i.t_start, i.t) < $2::timestamptz
              and i.t_end - coalesce(i.t_start, i.t) > interval '24 hours'
            union
            select i.stream, i.t, i.id
            from item i
            where i.shard_key = $1 and i.t_start >= $2::timestamptz - interval '24 hours'
              and i.t_start < $3::timestamptz) i
      join stream s on s.shard_key = $1 and s.id = i.stream and ($5::text[] = '{}' or s.kind = any ($5::text[]))) k
cross join lateral item_shown($1, k.stream, k.t, k.id) i
where i.replaced_by is null and coalesce(i.t_start, i.t) < $3::timestamptz
  and (coalesce(i.t_start, i.t) >= $2::timestamptz or i.t_end > $2::timestamptz)
union all
-- … and, for all time, those that have none.
select %1$s, '%4$s'::timestamptz
from stream s
cross join lateral (
    select distinct on (i.id) i.*
    from current_item i
    where i.shard_key = $1 and i.stream = s.id and i.t = '-infinity' and ($6::timestamptz is not null or i.id %3$s $7::uuid)
    order by i.id %2$s, i.t_start desc nulls last,
             case when count(*) over (partition by i.id) > 1 then card_revision(i.attributes ->> 'REV') end desc nulls last,
             i.stated desc, i.payload desc
) i
where s.shard_key = $1 and $4::boolean and ($5::text[] = '{}' or s.kind = any ($5::text[])) and i.t_start is null
