-- The chat files that the deleted messages of an import name, by entry. Being named in the same archive or folder makes
-- a file certain to be an attachment.
with lines as materialized (
    select shard_key, content, reading_id, path_container(path) as container from import_file where shard_key = ? and import_id = ?
), named as materialized (
    select c.*, n.value as entry
    from lines l
    join reading g on g.shard_key = l.shard_key and g.id = l.reading_id
    cross join jsonb_each_text(g.deleted_attachments) n
    cross join lateral (select * from chat_file_source where name = n.key::uuid offset 0) c
    where c.shard_key = l.shard_key and (c.content, l.container) in (select content, container from lines)
      and n.value in (select entry from removed_item
                      where shard_key = (select max(shard_key) from lines) and attachments and deleted and kind in ('chat', 'call'))
), certain as (
    update chat_file_source c set certainty = 2
    from (select *, min(id::text) over w = max(id::text) over w as is_unique from named window w as (partition by content, name)) n
    where (c.shard_key, c.id, c.stream, c.t, c.content, c.name) = (n.shard_key, n.id, n.stream, n.t, n.content, n.name)
      and n.is_unique
)
select id, entry from named
