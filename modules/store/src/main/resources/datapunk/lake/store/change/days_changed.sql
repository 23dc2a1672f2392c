insert into day_change (shard_key, stream, day, gen)
select ?, ?, day, gen from unnest(?::int[]) day, (values (?::bigint)) g(gen)
on conflict (shard_key, stream, day) do update set gen = excluded.gen
