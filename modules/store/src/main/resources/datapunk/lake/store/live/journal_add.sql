insert into journal as j (shard_key, id, device, day, first, last, messages, stored, duplicate, superseded, rejected,
                          deleted, silence, newest)
values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
on conflict (shard_key, id) do update
set first = least(j.first, excluded.first),
    last = greatest(j.last, excluded.last),
    messages = j.messages + excluded.messages,
    stored = j.stored + excluded.stored,
    duplicate = j.duplicate + excluded.duplicate,
    superseded = j.superseded + excluded.superseded,
    rejected = j.rejected + excluded.rejected,
    deleted = j.deleted + excluded.deleted,
    silence = greatest(j.silence, excluded.silence),
    newest = greatest(j.newest, excluded.newest)
