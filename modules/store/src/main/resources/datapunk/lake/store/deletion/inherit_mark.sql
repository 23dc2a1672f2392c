-- Copies the mark of a former item to its new ID and time, unless the lake already has the item there.
insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed, uploads)
select r.shard_key, n.id, r.stream, n.t, r.any_time, r.entry, r.kind, r.deleted, r.removed, r.uploads
from (values (?::uuid, mail_time(?::bigint))) n(id, t), removed_item r
where r.shard_key = ? and r.stream = ? and r.id = ? and r.t = mail_time(?::bigint)
  and not exists (select from item_stored(r.shard_key, r.stream, n.t, n.id))
on conflict do nothing
