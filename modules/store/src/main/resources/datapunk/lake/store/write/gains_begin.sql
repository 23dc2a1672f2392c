-- An import that is resumed keeps its first counts.
update import i set counted_before = count_for_import(i.shard_key)
where i.shard_key = ? and i.id = ? and i.counted_before is null and i.status in ('queued', 'running', 'waiting')
  and not exists (select from import_file f where f.shard_key = i.shard_key and f.import_id = i.id)
