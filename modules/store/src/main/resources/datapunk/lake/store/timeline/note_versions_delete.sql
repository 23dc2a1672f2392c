-- Deletes every text of the note that one edit has deleted.
delete from correction c using correction d
where d.shard_key = ? and d.id = ? and c.shard_key = d.shard_key
  and c.value ->> 'kind' = 'set-note' and c.value ->> 'text' <> '' and c.value - 'text' = d.value - 'text'
