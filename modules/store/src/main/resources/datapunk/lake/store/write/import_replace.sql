-- The import that has read the files of another one again takes its place, if it holds all that the other one holds.
-- So it does for the lake's earlier attempts.
with replaced as (
    update import a set status = 'replaced'
    from import b
    where b.shard_key = ? and b.id = ? and a.shard_key = b.shard_key
      and (a.id = b.replaces or a.automatic and a.replaces = b.replaces and a.id <> b.id and b.status = 'done')
      and not (b.automatic and b.status = 'cancelled')
      and a.status in ('done', 'failed', 'cancelled')
      and not exists (
          select from import_file l
          join reading r on r.shard_key = l.shard_key and r.id = l.reading_id and r.records > 0
          where l.shard_key = a.shard_key and l.import_id = a.id
            and not exists (
                select from import_file n
                where n.shard_key = l.shard_key and n.import_id = b.id and n.reading_id = l.reading_id))
    returning a.shard_key, a.id
)
update import_file l set status = 'replaced' from replaced a where l.shard_key = a.shard_key and l.import_id = a.id
