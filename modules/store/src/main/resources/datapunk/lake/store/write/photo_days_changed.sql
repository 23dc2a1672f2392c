insert into photo_change (shard_key, gen, day)
select ?, ?::bigint, unnest(?::int[])
on conflict (shard_key, day) do update set gen = excluded.gen
