update account set display_name = $2 where shard_key = $1 and deleted is null returning display_name
