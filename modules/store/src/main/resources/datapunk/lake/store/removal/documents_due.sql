-- A file that stayed a document, or in parts, because it was hidden may have a reader. Its reading counts as one by
-- older readers, so the lake re-reads it, and keys do not get it until then. Given are the IDs of the shown items.
with a(shard, items) as (values (?::int, ?::uuid[])), unconverted as materialized (
    select distinct r.id
    from a
    join reading r on r.shard_key = a.shard and r.format = 'document'
    join import_file l on l.shard_key = a.shard and l.reading_id = r.id
    where r.message like '%were not converted%' or l.path ~* '\.((doc|xls|ppt)[xm]|od[tsp]|epub|pkpass)!/'
), due as (
    update reading set due = now(), reader_version = 0
    from a
    where shard_key = a.shard and id in (
        select i.reading
        from supported_items(array(select u from support u where u.shard_key = a.shard and u.reading_id in (table unconverted))) i
        where i.id = any (a.items))
    returning shard_key, id
)
update import set attempt = null
where (shard_key, id) in (select l.shard_key, l.import_id from due d join import_file l on l.shard_key = d.shard_key and l.reading_id = d.id)
