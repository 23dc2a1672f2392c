-- The size, the scans and the share of dead rows of some tables, as far as there are enough rows to matter.
select coalesce(sum(pg_table_size(relid)), 0), coalesce(sum(seq_scan + coalesce(idx_scan, 0)), 0),
       case when sum(n_live_tup + n_dead_tup) >= 1000 then sum(n_dead_tup)::float8 / sum(n_live_tup + n_dead_tup) else 0 end
from pg_stat_user_tables
where relid in (select to_regclass(name) from unnest(string_to_array(?, ', ')) name)
