-- The lake's own tables with a shard_key. A table that another role has created beside them is not the lake's.
select c.oid::regclass::text
from pg_class c
join pg_class lake on lake.oid = 'account'::regclass
    and c.relnamespace = lake.relnamespace and c.relowner = lake.relowner
join pg_attribute a on a.attrelid = c.oid and a.attname = 'shard_key'
where c.relkind in ('r', 'p') and not c.relispartition and c.oid <> lake.oid
order by c.relname
