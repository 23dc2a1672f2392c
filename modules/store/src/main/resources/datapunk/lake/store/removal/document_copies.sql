-- Some documents and all others with their bytes, as in parts.sql. Empty files are not copies of each other.
with documents as materialized (
    select s.id as stream, s.kind, s.feed, mail_millis(i.t) as millis, i.id,
           coalesce(content_hash(i.attributes, 1), (select c from extracted_checksum(s.shard_key, i.id) c)) as checksum
    from stream s
    join stored_item i on i.shard_key = s.shard_key and i.stream = s.id and i.t = '-infinity'
    where s.shard_key = ? and s.kind = 'document' and i.attributes ->> 'bytes' <> '0'
)
select distinct stream, kind, feed, millis, id, millis, millis
from documents
where checksum = any (array(select checksum from documents where id = any (?::uuid[])))
