-- Notes which intervals have a latest count that is not their largest. A count that was sent before is a retry.
-- Health Connect Webhook sends the rest of a day as if it were the whole day, so its largest count always applies.
with asked as (
    select ?::int as shard, ?::bigint as stream
    where not exists (select from live_device
                      where shard_key = ? and id = ? and settings ->> 'app' = 'health-connect-webhook')
), sent as (
    select * from unnest(?::int[], ?::int[], ?::bigint[], ?::int[], ?::bigint[], ?::float8[]) u(message, day, start, length, device, value)
), known as (
    select day, start, length, device, value, min(message) as message
    from (select * from sent
          union all
          select -1, d.day, t.* from asked, (select distinct day from sent) d, day_totals(shard, stream, d.day) t
          where t.start in (select start from sent)) a
    group by day, start, length, device, value
), latest as (
    select day, start, length, device, (array_agg(value order by message desc, value desc))[1] as value, max(value) as largest
    from known
    group by day, start, length, device
    having count(*) > 1 and max(message) >= 0
), raised as (
    delete from lowered_total o using asked a, latest l
    where (o.shard_key, o.stream, o.day, o.start, o.length, o.device) = (a.shard, a.stream, l.day, l.start, l.length, l.device)
      and l.value = l.largest
)
insert into lowered_total
select shard, stream, day, start, length, device, value from asked, latest where value < largest
on conflict (shard_key, stream, day, start, length, device) do update set value = excluded.value
