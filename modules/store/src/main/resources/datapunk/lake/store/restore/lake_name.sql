-- Unlike the ID of the lake, this survives a restore.
select left(md5(extract(epoch from created)::text), 12) from account where shard_key = 1
