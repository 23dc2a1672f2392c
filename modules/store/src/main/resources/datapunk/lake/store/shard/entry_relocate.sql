update shard_account set shard = $3 where account = $1 and shard = $2
