-- Takes a job that is due. If it has not ended after ten minutes, any process may take it again.
-- No job waits for an hour, so a later time is from before the clock was set back.
update way_tile_job set due = now() + '10 minutes'
where shard_key = (
    select j.shard_key from way_tile_job j
    where (j.due <= now() or j.due > now() + '1 hour')
      and j.shard_key not in (select shard_key from account where fence is not null)
      and not exists (select from import i where i.shard_key = j.shard_key and i.status in ('queued', 'running') and not i.paused)
    order by j.due limit 1
    for update skip locked)
returning shard_key, id
