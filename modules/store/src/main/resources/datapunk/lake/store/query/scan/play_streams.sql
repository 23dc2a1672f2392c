-- The streams of plays, without those of other people's devices.
select s.id::int
from stream s
where s.shard_key = $1 and s.kind = 'watch'
  and not exists (select from live_device v where v.shard_key = $1 and not v.own and s.feed = 'live.' || v.id)
