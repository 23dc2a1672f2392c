select l.content, l.status, l.checkpoint, l.reading_id, coalesce(r.options, '{}')
from import_file l
left join reading r on r.shard_key = l.shard_key and r.id = l.reading_id
where l.shard_key = ? and l.import_id = ? and l.ordinal = ?
