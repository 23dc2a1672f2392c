-- The albums and other lists of iCloud Photos that have some rows ($2).
select l.id, l.list
from unnest($2::uuid[]) w(id)
cross join lateral (select * from photo_listing where shard_key = $1 and id = w.id and ambiguous_name is null offset 0) l
