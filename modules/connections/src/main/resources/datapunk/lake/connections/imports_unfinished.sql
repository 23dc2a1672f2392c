-- A sync does not wait for the lake's own re-reads, and an undo makes them give way.
select id from import
where shard_key = ? and connection = ? and status in ('queued', 'running', 'waiting') and not automatic
