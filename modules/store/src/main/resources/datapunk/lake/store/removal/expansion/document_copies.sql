-- The other documents with the bytes of some documents, as in parts.sql. Empty files are not copies of each other.
with documents as materialized (
    select s.id as stream, s.kind, s.feed, mail_millis(i.t) as millis, i.id,
           coalesce(content_hash(i.attributes, 1), (select c from extracted_checksum(s.shard_key, i.id) c)) as checksum
    from stream s
    join stored_item i on i.shard_key = s.shard_key and i.stream = s.id and i.t = '-infinity'
    where s.shard_key = ? and s.kind = 'document' and i.attributes ->> 'bytes' <> '0'
), asked as materialized (
    select d.checksum, min(a.n) as n
    from unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n) join documents d on d.id = a.id
    group by 1
)
select distinct stream, kind, feed, millis, id, millis, millis, n from documents join asked using (checksum)
