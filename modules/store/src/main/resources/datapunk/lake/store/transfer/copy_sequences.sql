-- The columns of a table that a sequence fills, with that sequence.
select quote_ident(a.attname), s.name
from (select ?::text as name) t
join pg_attribute a on a.attrelid = t.name::regclass and a.attnum > 0 and not a.attisdropped
cross join pg_get_serial_sequence(t.name, a.attname) as s(name)
where s.name is not null
