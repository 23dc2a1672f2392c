-- The shown items of some keys. $2 to $5: their streams, days, starts and IDs.
select k.n, k.day, i.*
from unnest($2::int[], $3::int[], $4::timestamptz[], $5::uuid[]) with ordinality k(stream, day, start, id, n)
cross join lateral item_shown($1, k.stream, case when k.day = -2147483648 then '-infinity' else k.start end, k.id) i
where i.replaced_by is null
order by k.n
