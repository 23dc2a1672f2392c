update photo_part set versions = null where shard_key = ? and versions is not null
