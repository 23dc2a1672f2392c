-- Records the scan of an import ($2), and forgets the earlier versions of files that it has found again.
with replaced as (
    delete from media_file old
    using media_source was, media_source now
    where now.shard_key = $1 and now.scanned_by = $2 and now.origin = 'path'
      and was.shard_key = $1 and was.origin = 'path' and was.path = now.path and was.place = now.place and was.id <> now.id
      and old.shard_key = $1 and old.source = was.id
      and exists (select from media_file f where f.shard_key = $1 and f.item = old.item and f.source = now.id
                    and (f.digest is null or f.t = old.t))
)
insert into media_scan (shard_key, import_id, complete) values ($1, $2, $3)
on conflict (shard_key, import_id) do update set complete = excluded.complete
