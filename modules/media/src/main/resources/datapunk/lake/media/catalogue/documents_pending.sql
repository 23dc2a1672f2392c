-- The next documents to extract, except those of some items ($3). $2: whether files are still being located or copied.
-- Those with an outdated text come last, and without that text.
select item, number, type, bytes, state, content, created, pages, truncated, scanned, recognised, languages, extraction,
       null::text as text, mail_millis(d.t) as millis,
       (select count(*)::int from document_text o where (o.item, o.t, o.shard_key) = (d.item, d.t, $1)) as files
from ((select * from document_text where state = 'PENDING' and shard_key = $1 order by t, item offset 0)
      union all
      (select * from document_text where document_outdated(extraction, type, state) and shard_key = $1 order by t, item offset 0)
      offset 0) d
where d.item not in (select unnest($3::uuid[])) and exists (select from item_shown($1, d.stream, d.t, d.item))
  and (not $2 or exists (select from media_file f where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed' offset 0))
limit 200
