-- The tables in the lake's schema, but those of extensions and those that another role keeps to itself.
select c.oid::regclass::text
from pg_class c
join pg_namespace n on n.oid = c.relnamespace
left join pg_class lake on lake.oid = to_regclass('migration')
where c.relkind in ('r', 'p') and not c.relispartition
  and coalesce(n.oid = lake.relnamespace, n.nspname = current_schema())
  and (has_table_privilege(c.oid, 'select') or c.relowner = lake.relowner)
  and not exists (
      select from pg_depend d where d.classid = 'pg_class'::regclass and d.objid = c.oid and d.deptype = 'e')
order by 1
