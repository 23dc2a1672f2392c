-- The emails in a source ($2) to which a document is attached, also hidden ones.
select f.item from media_file f
where f.shard_key = $1 and f.source = $2 and f.digest is not null
  and exists (select from stored_item i, jsonb_path_query(i.attributes, '$.attachments[*]') a
              where (i.shard_key, i.stream, i.t, i.id) = ($1, f.stream, f.t, f.item)
                and document_type(a ->> 'name', a ->> 'type') is not null
              offset 0)
