with log as (
    insert into event_log as l (shard_key, last) values ($1, extract(epoch from now()) * 1000000)
    on conflict (shard_key) do update set last = l.last
    returning last, event_id(l, last) as last_id
)
insert into webhook (shard_key, id, url, secret, types, devices, box, geofences, mark)
select $1, $2, $3, $4, $5, $6, $7, $9, last from log
where (select count(*) from webhook where shard_key = $1) < $8::int
returning *, mark as dropped, mark as last, (select last_id from log) as mark_id
