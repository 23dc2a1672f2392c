-- ?, ?: an extension and one of its functions. The role must be allowed to call all of its variants.
select format('%s.%I', e.extnamespace::regnamespace, p.proname)
from pg_extension e
join pg_proc p on p.pronamespace = e.extnamespace
where e.extname = ? and p.proname = ? and has_schema_privilege(e.extnamespace, 'usage')
group by 1
having bool_and(has_function_privilege(p.oid, 'execute'))
