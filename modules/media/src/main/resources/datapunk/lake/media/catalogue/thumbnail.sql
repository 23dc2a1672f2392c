-- The thumbnail of an item ($2) that still exists.
select t.image, t.failure
from thumbnail t
where t.shard_key = $1 and t.item = $2 and exists (
    select from media_file f
    where f.shard_key = $1 and f.item = $2 and exists (select from item_shown(f.shard_key, f.stream, f.t, f.item)))
