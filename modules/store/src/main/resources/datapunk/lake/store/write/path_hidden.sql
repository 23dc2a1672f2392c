-- Returns a row if all records of a file of an import are hidden. The documents of an archive share one line of its report.
with asked as (
    select ?::int as shard, ?::uuid as id, ?::text as path
), documents as (
    select i.id, exists (select from hidden_item h where h.id = i.id and h.shard_key = a.shard) as is_hidden
    from asked a
    join stream s on s.shard_key = a.shard and s.kind = 'document'
    join stored_item i on i.shard_key = a.shard and i.stream = s.id
    where right('/' || a.path, length(i.attributes ->> 'path') + 1) = '/' || (i.attributes ->> 'path')
)
select from asked a join import_file f on (f.shard_key, f.import_id, f.path) = (a.shard, a.id, a.path)
where reading_is_hidden(f.shard_key, f.reading_id)
union all
select from documents having bool_and(is_hidden)
