-- The days of photos, emails and documents that changed since removed items were last looked for, with the current generation.
-- Emptying the lake forgets its changes and starts a new epoch.
select g.gen, g.epoch, d.stream, d.day
from generation g
left join media_state s on s.shard_key = g.shard_key
cross join lateral (
    select stream::int, day from day_change
    where shard_key = $1 and gen > coalesce(s.gen, 0)
      and stream = any (array(select id from stream where shard_key = $1 and feed in ('media', 'mail', 'document')))
    union
    select stream, case when isfinite(t) then floor(extract(epoch from t) / 86400)::int else -2147483648 end
    from media_file
    where shard_key = $1 and s.epoch is distinct from g.epoch
) d
where g.shard_key = $1
