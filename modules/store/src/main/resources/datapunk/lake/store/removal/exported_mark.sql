insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed)
values (?, ?, ?, mail_time(?::bigint), ?, ?, ?, ?, ?::timestamptz)
on conflict (shard_key, id, stream, t) do nothing
