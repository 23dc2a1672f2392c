-- The columns that COPY can write, for each of the given tables in their order.
select t.name, string_agg(quote_ident(a.attname), ', ' order by a.attnum),
       string_agg(y.typname, ', ' order by a.attnum)
from unnest(?::text[]) with ordinality as t(name, n)
join pg_attribute a on a.attrelid = t.name::regclass and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''
join pg_type y on y.oid = a.atttypid
group by t.n, t.name
order by t.n
