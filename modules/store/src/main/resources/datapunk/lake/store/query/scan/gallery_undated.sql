-- $18: rows to skip; $19: limit.
select %1$s from shown p where p.stored = 9223372036854775807 order by p.title, p.id offset $18::int limit $19::int
