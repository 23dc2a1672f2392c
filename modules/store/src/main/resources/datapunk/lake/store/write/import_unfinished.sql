-- starts: how often it was taken up since it last got further; 0 when it has got further since it was last taken up.
select i.shard_key, i.id, i.sample, i.given, i.keep, i.replaces, i.accept_fewer, i.place, i.cancelled, i.paused,
       case when l.progress > i.progress then 0 else i.starts end,
       i.without, i.options, i.options_path,
       -- Within an archive, the entry that was begun last.
       coalesce((select f.path from import_file f
                 where f.shard_key = i.shard_key and f.import_id = i.id and f.status = 'running'
                   and i.current_file is not null and starts_with(f.path, i.current_file || '!/')
                 order by f.ordinal desc limit 1), i.current_file),
       i.connection, case when i.automatic then i.attempt end as attempt
from import i
cross join lateral (
    select coalesce(sum(checkpoint), 0) + count(*) as progress
    from import_file where shard_key = i.shard_key and import_id = i.id
) l
where i.status in ('queued', 'running', 'waiting')
  and i.shard_key not in (select shard_key from account where deleted is not null or fence is not null)
order by i.started, i.id
