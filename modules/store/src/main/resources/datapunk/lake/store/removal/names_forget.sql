-- After a deletion, only a selection that still hides something keeps the name of its person.
update selection s set name = ''
where shard_key = ? and name <> '' and not (status = 'running' and action = 'hide')
  and not exists (select from removal_hold h where h.holder = s.id::text and h.shard_key = s.shard_key)
