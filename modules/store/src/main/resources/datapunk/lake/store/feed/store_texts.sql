-- Rows are only updated, so the text of an item that was deleted meanwhile is dropped.
with asked (shard, gen) as (values (?::int, ?::bigint)),
written as (
    update document_text d
    set (state, content, created, pages, truncated, scanned, recognised, languages, extraction, masking, text, text_hash) = (
        n.state, n.content, n.created, n.pages, n.truncated, n.scanned, n.recognised, n.languages, n.extraction, n.masking,
        x.text, md5(x.text)::uuid)
    from asked a, json_populate_recordset(null::document_text, ?::json) n
         cross join lateral (select (?::text[])[n.text::int] as text) x,
         lateral (select text_hash from document_text
                  where (item, t, number, shard_key, bytes) = (n.item, n.t, n.number, a.shard, n.bytes) offset 0) o
    where (d.item, d.t, d.number, d.shard_key) = (n.item, n.t, n.number, a.shard)
    returning d.item, d.stream, d.t, d.type = 'SCREENSHOT' as is_photo, d.text_hash is distinct from o.text_hash as differs
), photos as (
    update photo_change c set gen = a.gen
    from asked a
    where c.shard_key = a.shard and c.day = any (array(
        select photo_day(p.photo_stored) from written w join photo_part p on p.shard_key = a.shard and p.id = w.item
        where w.differs and w.is_photo))
)
update day_change c set gen = a.gen
from asked a, (select distinct stream, item_day_of(t) as day from written where differs and not is_photo) w
where (c.shard_key, c.stream, c.day) = (a.shard, w.stream, w.day)
