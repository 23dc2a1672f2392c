-- An upload with a restored item is wanted again, whichever other entries were deleted with it.
update removed_item o set uploads = '{}'
from removed_item r
where r.shard_key = ? and r.entry = any (?) and r.uploads <> '{}' and o.shard_key = r.shard_key and o.uploads && r.uploads
