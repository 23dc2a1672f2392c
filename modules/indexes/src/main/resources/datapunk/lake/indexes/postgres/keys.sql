-- The key expressions of an index, with their collations, and its predicate.
select '(' || pg_get_indexdef(i.indexrelid, k, false) || ')'
           || coalesce(' collate ' || nullif(i.indcollation[k - 1], 0)::regcollation, ''),
       coalesce(pg_get_expr(i.indpred, i.indrelid), 'true'),
       pg_relation_filepath(i.indexrelid),
       pg_relation_filepath(i.indrelid)
from pg_index i, generate_series(1, i.indnkeyatts) k
where i.indexrelid = ?::bigint::oid
order by k
