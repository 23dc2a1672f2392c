-- The hidden items of some entries that are not deleted with them, given the IDs of those that are, become entries themselves.
update removed_item r set entry = public_id(r.t, r.id), attached = false
where r.shard_key = ? and r.entry = any (?) and not r.deleted and not r.conversation and r.id not in (select unnest(?::uuid[]))
  and exists (select from hidden_item i
              where i.id = r.id and i.shard_key = r.shard_key and i.stream = r.stream and (r.any_time or i.t = r.t))
