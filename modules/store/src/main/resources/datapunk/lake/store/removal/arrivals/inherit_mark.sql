-- Copies the mark of a former item to its new ID and time, unless the lake already has the item there.
-- A document that has become a photo is in another stream, where its ID alone identifies it.
-- An album that has lost its date cannot name its former time.
insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed, uploads, family, checksums)
select r.shard_key, n.id, n.stream, n.t, r.any_time or r.stream <> n.stream, r.entry, r.kind, r.deleted, r.removed, r.uploads,
       n.family, n.checksums
from (values (?::uuid, mail_time(?::bigint), ?::int, ?::int, ?::uuid, ?::uuid[], ?::boolean))
     n(id, t, shard, stream, family, checksums, is_gzip),
     removed_item r
where r.shard_key = n.shard and r.id = ? and (r.t = mail_time(?::bigint) or r.kind = 'memory' or r.any_time)
  and (r.checksums = '{}' or n.checksums = '{}' or r.checksums && n.checksums
       -- What an older release knew of a deleted gzip file is the hash of its compressed bytes.
       or n.is_gzip and r.deleted and cardinality(r.checksums) = 1 and r.uploads <> '{}')
  and not exists (select from item_stored(r.shard_key, n.stream, n.t, n.id))
on conflict do nothing
