-- Notes that the copies of these items ($2) keep their metadata, so that they are not rewritten again and again.
update media_file f set settled = true
from media_source s
where f.shard_key = $1 and f.item = any ($2::uuid[]) and not f.erased
  and s.shard_key = $1 and s.id = f.source and s.origin = 'copy'
