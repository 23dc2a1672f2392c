update media_source set key = ? where shard_key = ? and id = ? and key = ''
