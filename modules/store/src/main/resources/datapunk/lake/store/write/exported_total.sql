-- Notes a corrected count before the export's records are stored. An account that has this count may know a later one.
insert into lowered_total
select * from (values (?::int, ?::bigint, ?::int, ?::bigint, ?::int, ?::bigint, ?::float8))
    a(shard, stream, day, start, length, device, value)
where (start, length, device, value) not in (select * from day_totals(a.shard, a.stream, a.day))
on conflict (shard_key, stream, day, start, length, device) do update set value = excluded.value
