-- The tables, the smallest first, with the number of rows that were deleted or replaced in each. The statistics
-- come last, because they have samples of the others.
select relid::regclass::text, n_tup_del + n_tup_upd, pg_total_relation_size(relid)
from pg_stat_all_tables
where schemaname = current_schema() or relid = 'pg_statistic'::regclass
order by relid = 'pg_statistic'::regclass, 3
