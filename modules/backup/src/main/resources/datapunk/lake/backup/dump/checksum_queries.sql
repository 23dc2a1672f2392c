-- For each table and sequence, a query whose result is the same in every faithful copy. The hash function is stable
-- across versions, because hash partitioning depends on it. Extensions bring their own rows.
select format('%I.%I', n.nspname, c.relname),
       case c.relkind
           when 'S' then format('select 0, concat(last_value, is_called) from %s', c.oid::regclass)
           else format('select count(*), sum(hashtextextended(row(%s)::text collate "C", 0)) from only %s',
                       (select string_agg(quote_ident(attname), ', ' order by attname)
                        from pg_attribute
                        where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''),
                       c.oid::regclass)
       end
from pg_class c
join pg_namespace n on n.oid = c.relnamespace
where c.relkind in ('r', 'S') and n.nspname !~ '^(pg_|information_schema$)'
  and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
