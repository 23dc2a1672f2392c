insert into untrashed_item as known
select ?, id, mail_time(millis), bool_or(is_chosen) from unnest(?::uuid[], ?::bigint[], ?::boolean[]) u(id, millis, is_chosen) group by 2, 3
on conflict (shard_key, id, t) do update set is_chosen = known.is_chosen or excluded.is_chosen
