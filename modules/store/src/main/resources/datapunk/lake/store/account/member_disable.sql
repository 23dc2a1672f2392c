update account set disabled = $2 where shard_key = $1 and deleted is null
