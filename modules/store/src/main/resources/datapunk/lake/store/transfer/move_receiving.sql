select from account where shard_key = ? and epoch = ? and fence = 'receiving'
