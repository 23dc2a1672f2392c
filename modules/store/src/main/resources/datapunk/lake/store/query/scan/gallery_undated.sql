-- $16: rows to skip; $17: limit.
select %1$s from shown p where p.stored = 9223372036854775807 order by p.title, p.id offset $16::int limit $17::int
