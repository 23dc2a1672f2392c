delete from family_member where shard_key = $1
