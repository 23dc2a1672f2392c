-- The devices that have sent on at least three days and may still send at millisecond $2: they or their gateway have a
-- valid key, or they come from a source without keys. Scrobblers send only while music plays.
select d.id, d.name, j.last, j.usual_silence
from live_device d
join live_device sender on sender.shard_key = d.shard_key and sender.id = coalesce(d.gateway, d.id)
cross join lateral (
    select max(last) as last, percentile_disc(0.5) within group (order by silence) as usual_silence, count(*) as days
    from (select last, silence from journal
          where shard_key = d.shard_key and device = d.id order by day desc limit 14) recent
) j
where d.shard_key = $1 and not d.removed and not d.forwards and j.days >= 3 and d.settings ->> 'app' is distinct from 'listenbrainz'
  and (sender.tag is not null or sender.key_hash is not null and coalesce(sender.key_expires > $2, true))
