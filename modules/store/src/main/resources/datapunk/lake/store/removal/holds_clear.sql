delete from removal_hold h
where shard_key = ? and entry = any (?)
  and not exists (select from removed_item r where r.entry = h.entry and r.shard_key = h.shard_key and not r.deleted offset 0)
