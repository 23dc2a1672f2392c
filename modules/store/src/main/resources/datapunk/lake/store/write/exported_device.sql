-- Records that a source is somebody else's, as a removed device. Returns a row if the account says the opposite.
with given as (
    select * from (values (?::int, ?::text, ?::text, ?::boolean)) g(shard, id, name, own)
), added as (
    insert into live_device (shard_key, id, name, own, forwards, friends, settings, removed)
    select shard, id, name, own, false, false, '{"app": "other", "speedUnit": "", "secret": "", "mapping": {}}', true
    from given
    where not own and not exists (select from stream where shard_key = shard and feed = 'live.' || given.id)
    on conflict do nothing
)
select from given g
left join live_device d on d.shard_key = g.shard and d.id = g.id
where g.own <> coalesce(d.own, g.own or exists (select from stream where shard_key = g.shard and feed = 'live.' || g.id))
