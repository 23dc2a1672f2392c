update upload_rewrite set problem = ?, due = now() + make_interval(secs => ?) where shard_key = ? and key = ?
