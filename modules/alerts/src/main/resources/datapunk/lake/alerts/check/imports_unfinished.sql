-- The imports that should be running, oldest first. progress: changes with each commit of the import.
select i.id, i.started, i.started as time,
       (select i.id || ':' || (coalesce(sum(checkpoint), 0) + count(*))
        from import_file where shard_key = i.shard_key and import_id = i.id) as progress
from import i
where i.shard_key = $1 and i.status in ('queued', 'running', 'waiting') and not i.paused
order by i.started, i.id
