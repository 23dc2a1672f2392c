-- How many megabytes each standby has not stored yet. Only members of pg_monitor can see that.
select application_name, (max(pg_wal_lsn_diff(pg_current_wal_lsn(), flush_lsn)) / 1000000)::bigint
from pg_stat_replication
where flush_lsn is not null
group by application_name
