-- One page of the rejects of an import. There is always at least one row: it says whether the import exists, and the
-- total number of its rejects. Those of a file whose records are all hidden have no text.
select exists (select from import i where i.shard_key = $1 and i.id = $2),
       (select count(*)
        from import_file f
        join quarantine q on q.shard_key = f.shard_key and q.reading_id = f.reading_id
        where f.shard_key = $1 and f.import_id = $2 and f.rejected > 0 and f.read_again is null and ($3::text is null or f.path = $3)),
       page.path, page.reason, page.field, page.position, page.fragment
from (values (1)) one(row)
left join lateral (
    select f.ordinal as file, case when h.is_hidden then 'hidden-file-' || (f.ordinal + 1) else f.path end as path,
           q.ordinal, q.reason, q.field, q.position, case when h.is_hidden then '' else q.fragment end as fragment
    from import_file f
    cross join lateral (select f.rejected > 0 and reading_is_hidden($1, f.reading_id) as is_hidden offset 0) h
    join quarantine q on q.shard_key = f.shard_key and q.reading_id = f.reading_id
    where f.shard_key = $1 and f.import_id = $2 and f.rejected > 0 and f.read_again is null and ($3::text is null or f.path = $3)
    order by f.ordinal, q.ordinal
    offset $4 limit $5
) page on true
order by page.file, page.ordinal
