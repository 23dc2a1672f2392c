-- The shown items of days that have a time. $2: stream; $3: days; $4, $5: time and ID of the previous item.
select d.n, d.day, i.*
from unnest($3::int[]) with ordinality d(day, n)
cross join lateral (
    select distinct on (i.t, i.id) i.*
    from current_item i
    where i.shard_key = $1 and i.stream = $2
      and i.t >= greatest(to_timestamp(d.day * 86400::float8), $4::timestamptz)
      and i.t < to_timestamp((d.day + 1) * 86400::float8)
      and (i.t > $4 or i.id > $5::uuid)
    order by i.t, i.id, i.stated desc, i.payload desc
    limit 2000
) i
order by d.n, i.t, i.id
limit 2000
