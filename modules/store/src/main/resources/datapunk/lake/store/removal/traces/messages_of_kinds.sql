-- The quarantined messages of the devices and gateways that have sent any of some kinds, or whose app is made for them.
-- Any message may have a position.
with asked(shard, kinds) as (
    values (?::int, ?::text[])
), senders as (
    select unnest(array[d.id, d.gateway]) as device
    from asked a
    join live_device d on d.shard_key = a.shard
    where d.settings ->> 'app' like 'health-%' and 'steps' = any (a.kinds)
       or d.settings ->> 'app' = 'listenbrainz' and 'watch' = any (a.kinds)
       or exists (select from stream s
                  where s.shard_key = a.shard and s.feed = 'live.' || d.id and selected_kind(s.kind, s.feed) = any (a.kinds))
)
select m.id
from asked a
join rejected_message m on m.shard_key = a.shard and m.message is not null
where 'fix' = any (a.kinds)
   or m.journal in (select id from journal where shard_key = a.shard and device in (select device from senders))
