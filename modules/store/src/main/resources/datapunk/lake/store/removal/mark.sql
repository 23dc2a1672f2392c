-- A photo file, an XMP sidecar and an Immich asset stay the same when their time is read or set differently.
insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted)
select s.shard_key, a.id, s.id, a.t, s.feed in ('media', 'xmp', 'immich'), a.entry, s.kind, a.deleted
from (values (?::uuid, mail_time(?::bigint), ?::text, ?::boolean)) a(id, t, entry, deleted), stream s
where s.shard_key = ? and s.id = ?
on conflict (shard_key, id, stream, t) do update
set entry = excluded.entry, deleted = excluded.deleted, removed = excluded.removed
