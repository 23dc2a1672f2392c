-- The session that holds the lock of index jobs, with the progress of the index that it builds. ?: the lock.
select a.application_name, coalesce(p.phase, ''),
       case when p.phase like 'waiting%' then null
            when p.tuples_total > p.tuples_done then p.tuples_done::float8 / p.tuples_total
            when p.blocks_total > p.blocks_done then p.blocks_done::float8 / p.blocks_total end
from pg_locks l
join pg_stat_activity a on a.pid = l.pid and a.datname = current_database()
left join pg_stat_progress_create_index p on p.pid = l.pid
where l.locktype = 'advisory' and l.granted and l.objsubid = 1 and (l.classid::bigint << 32 | l.objid::bigint) = ?
