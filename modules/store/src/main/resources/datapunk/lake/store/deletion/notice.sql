update import set message = concat_ws(' ', message, ?::text) where shard_key = ? and id = ?
