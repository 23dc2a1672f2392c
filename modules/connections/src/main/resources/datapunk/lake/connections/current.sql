select from connection c join account a using (shard_key)
where shard_key = ? and c.id = ? and c.revision = ? and not a.disabled and a.deleted is null
for update of c
