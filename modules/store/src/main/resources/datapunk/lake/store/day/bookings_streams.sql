select id::bigint from editable_stream where shard_key = ? and kind = ?
