-- $18: rows to skip; $19: limit. Put in are the columns, the direction, and the comparison and sign that go with it.
-- The index is by stored time, which is within two days of a photo's local time. So it finds where the page ends at
-- the latest, and only the rows up to there are sorted.
select %1$s
from shown p
where p.stored %3$s coalesce(
    (select e.stored %4$s 345600000 from shown e order by e.stored %2$s offset $18::int + $19::int limit 1),
    %4$s 9223372036854775807)
order by p.local_day %2$s, p.t %2$s, p.id %2$s
offset $18 limit $19
