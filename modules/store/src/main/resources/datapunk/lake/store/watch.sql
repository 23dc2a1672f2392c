-- The newest migration, whether commits cannot reach their quorum, the id that a restore changes, and the snapshot.
-- A role without pg_monitor sees the standbys but not their state, and the waits of its own sessions.
select (select coalesce(max(name), '') from migration),
       current_setting('synchronous_standby_names') <> ''
       and current_setting('synchronous_commit') not in ('off', 'local')
       and (not exists (select from pg_stat_replication where coalesce(sync_state, 'sync') in ('sync', 'quorum'))
            or exists (select from pg_stat_activity
                       where wait_event = 'SyncRep' and query_start < clock_timestamp() - interval '2 s')),
       (select id from lake),
       pg_current_snapshot()::text
