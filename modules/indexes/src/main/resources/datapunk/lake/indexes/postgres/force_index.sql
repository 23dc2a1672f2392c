-- Until the end of the transaction: use an index wherever possible, and, as a superuser, do not count that as a scan.
select set_config(name, case when vartype = 'bool' then 'off' else '0' end, true)
from pg_settings
where name in ('enable_seqscan', 'enable_bitmapscan', 'enable_indexonlyscan', 'enable_sort', 'enable_incremental_sort',
               'jit', 'max_parallel_workers_per_gather')
   or name = 'track_counts' and current_setting('is_superuser')::boolean
