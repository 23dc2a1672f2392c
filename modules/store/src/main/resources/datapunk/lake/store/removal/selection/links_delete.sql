delete from correction c using selection s
where s.shard_key = ? and s.id = ? and c.shard_key = s.shard_key and c.id = any (s.links)
