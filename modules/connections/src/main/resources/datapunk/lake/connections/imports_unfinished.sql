select id from import where shard_key = ? and connection = ? and status in ('queued', 'running', 'waiting')
