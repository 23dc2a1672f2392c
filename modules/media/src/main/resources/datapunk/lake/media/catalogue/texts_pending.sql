-- The files whose text is still to come: the kind of their items, whether they wait for OCR, and about how many there are.
-- Looking up each item would be slow, so only one of each stream must be shown.
with due as not materialized (
    select stream, t, item, false as is_scan from document_text where state = 'PENDING' and shard_key = $1
    union all
    select stream, t, item, true from document_text
    where state = 'NEEDS_OCR' and shard_key = $1 and languages <> 'unavailable' and recognised < cardinality(scanned)
      and exists (select from ocr_setting where shard_key = $1 and enabled)
)
select s.kind, g.is_scan, g.files
from (select stream, is_scan, count(*) as files from due group by stream, is_scan) g
join stream s on s.shard_key = $1 and s.id = g.stream
where exists (select from due d cross join lateral item_shown($1, d.stream, d.t, d.item) i
              where d.stream = g.stream and d.is_scan = g.is_scan
                and (not d.is_scan or exists (select from media_file f
                                              where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed' offset 0))
              offset 0)
union all
-- A file has no row until documents_add.sql has read its day.
select s.kind, false, 1
from stream s
where s.shard_key = $1 and s.feed in ('mail', 'document') and exists (
    select
    from (select stream, day from day_change
          where shard_key = $1 and gen > coalesce((select gen from media_state where shard_key = $1), 0)
          order by gen offset 0) c
    cross join lateral (
        select t, id, title, attributes from current_item i
        where i.shard_key = $1 and i.stream = s.id::int and c.stream = s.id
          and i.t >= case when c.day = -2147483648 then '-infinity' else to_timestamp(c.day * 86400::float8) end
          and i.t <= case when c.day = -2147483648 then '-infinity' else to_timestamp((c.day + 1) * 86400::float8) end
        offset 0) i
    where (select true from document_text k where (k.item, k.t, k.shard_key) = (i.id, i.t, $1) limit 1) is null
      and case s.feed
              when 'document' then document_type(i.title, i.attributes ->> 'type') is not null
              else exists (select from jsonb_path_query(i.attributes, '$.attachments[*]') a(file)
                           where document_type(a.file ->> 'name', a.file ->> 'type') is not null)
          end
    offset 0)
