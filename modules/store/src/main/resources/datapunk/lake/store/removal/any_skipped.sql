select from import_file l join reading g on g.shard_key = l.shard_key and g.id = l.reading_id
where l.shard_key = ? and l.import_id = ? and g.deleted_attachments <> '{}'
limit 1
