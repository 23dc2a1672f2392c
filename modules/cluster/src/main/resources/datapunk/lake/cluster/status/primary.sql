-- Replication, slots, archiving and the settings that decide durability, as the primary sees them.
select json_build_object(
    'standbys', (select coalesce(json_object_agg(application_name, json_build_object(
                            'sync', sync_state in ('sync', 'quorum'),
                            'lag', greatest(pg_current_wal_flush_lsn() - flush_lsn, 0))), '{}')
                 from pg_stat_replication
                 where state = 'streaming'),
    'slots', (select coalesce(json_agg(json_build_object(
                         'name', slot_name,
                         'active', active,
                         'retained', greatest(pg_current_wal_lsn() - restart_lsn, 0)) order by slot_name), '[]')
              from pg_replication_slots
              where not temporary),
    'archive', (select json_build_object(
                           'age', extract(epoch from now() - last_archived_time)::bigint,
                           'waiting', (select count(*) from pg_ls_archive_statusdir() where name like '%.ready'),
                           'failed', coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false))
                from pg_stat_archiver
                where current_setting('archive_mode') <> 'off'),
    'settings', (select json_object_agg(name, json_build_object('value', setting, 'file', coalesce(sourcefile, '')))
                 from pg_settings
                 where name in ('synchronous_standby_names', 'synchronous_commit', 'fsync', 'full_page_writes')))
