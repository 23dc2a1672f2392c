-- The content of a folder's line in the import that is being re-read, or in an import of the same unchanged files.
-- If an older release gave one content to folders with different names, it stays with the one that was read.
with lines as (
    select a.*, l.content, l.path, i.id as earlier, i.started, i.given,
           first_value(l.path) over (partition by l.content order by i.started, l.ordinal) as first_path,
           i.id = (select replaces from import where shard_key = a.shard and id = a.import_id) as is_reread
    from (values (?::int, ?::uuid, ?::uuid, ?::uuid, ?::text, ?::text, mail_time(?::bigint)))
         a(shard, import_id, first_id, last_id, line, file, changed)
    cross join lateral (
        select id from reading where shard_key = a.shard and content between a.first_id and a.last_id
        union
        -- An uploaded folder (without a file in place) has other files once the lake has taken deleted data out of it.
        select c.id
        from import b
        join import_file e on e.shard_key = b.shard_key and e.import_id = b.replaces and e.path = a.line
        join reading c on c.shard_key = e.shard_key and c.id = e.reading_id and c.cut is not null
        where a.file = '' and b.shard_key = a.shard and b.id = a.import_id) r
    join import_file l on l.shard_key = a.shard and l.reading_id = r.id and l.status <> 'undone'
    join import i on i.shard_key = a.shard and i.id = l.import_id
)
select content from lines
where path = line and first_path = line and earlier <> import_id
  and (is_reread or started > changed and given @> jsonb_build_array(jsonb_build_object('path', file)))
order by is_reread desc, started desc
limit 1
