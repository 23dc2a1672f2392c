-- One row per series: its name, its label names and values, and its value.
with session as (
    select * from pg_stat_activity where datname = current_database() and backend_type = 'client backend'
)
select m.name, m.labels, m.value
from pg_stat_database d
join pg_database db on db.oid = d.datid,
lateral (values
    ('lake_postgres_size_bytes', '{}'::text[], pg_database_size(d.datid)::float8),
    ('lake_postgres_transactions_total', '{result,commit}', d.xact_commit),
    ('lake_postgres_transactions_total', '{result,rollback}', d.xact_rollback),
    ('lake_postgres_blocks_total', '{source,buffers}', d.blks_hit),
    ('lake_postgres_blocks_total', '{source,disk}', d.blks_read),
    ('lake_postgres_temporary_bytes_total', '{}', d.temp_bytes),
    ('lake_postgres_deadlocks_total', '{}', d.deadlocks),
    ('lake_postgres_transaction_id_age', '{}', age(db.datfrozenxid)),
    ('lake_postgres_connections_limit', '{}', current_setting('max_connections')::int),
    ('lake_postgres_dead_rows', '{}', (select coalesce(sum(n_dead_tup), 0) from pg_stat_user_tables)),
    ('lake_postgres_lock_waits', '{}', (select count(*) from session where wait_event_type = 'Lock')),
    ('lake_postgres_oldest_transaction_seconds', '{}',
        (select greatest(0, extract(epoch from now() - min(xact_start))) from session))
) m(name, labels, value)
where d.datname = current_database()
union all
select 'lake_postgres_connections',
    array[
        'client', case when application_name = 'lake-writer' then 'jdbc'
                       when application_name like 'lake%' then 'reactive' else 'other' end,
        'state', case when state in ('active', 'idle') then state
                      when state like 'idle in transaction%' then 'in-transaction' else 'unknown' end],
    count(*)
from session
group by 2
