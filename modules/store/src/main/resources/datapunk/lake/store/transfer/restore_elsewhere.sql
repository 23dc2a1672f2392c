select from account where shard_key = ? and fence <> 'unconfirmed'
