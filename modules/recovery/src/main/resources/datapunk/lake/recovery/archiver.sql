-- The state of WAL archiving on the primary. Needs the role pg_monitor.
select (select system_identifier::text from pg_control_system()) as system_id,
       left(pg_walfile_name(pg_current_wal_lsn()), 8) as timeline,
       a.last_archived_time,
       a.failed_count,
       coalesce(a.last_failed_time > coalesce(a.last_archived_time, '-infinity'), false) as failing,
       w.waiting,
       coalesce(extract(epoch from clock_timestamp() - w.oldest), 0)::bigint as delay
from pg_stat_archiver a,
     (select count(*) as waiting, min(modification) as oldest
      from pg_ls_archive_statusdir()
      where name like '%.ready') w
