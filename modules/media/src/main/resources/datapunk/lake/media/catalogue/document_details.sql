-- The text of a document ($2, $3, $4), and the keys of at most $5 others with its content.
-- A request for its recognition covers up to $6 pages.
select coalesce(d.text, (select translate(i.body, e'\f', e'\n') from stream s, item_shown($1, s.id::int, '-infinity', $2) i
                         where s.shard_key = $1 and s.kind = 'document' limit 1), '') as text,
       (select jsonb_agg(to_jsonb(o))
        from (select item, t, number, stream from document_text o
              where o.shard_key = $1 and o.content = d.content and (o.item, o.t, o.number) <> (d.item, d.t, d.number)
              order by t limit $5::int) o) as copies,
       case when d.type <> 'SCREENSHOT' and (d.type <> 'PDF' or d.pages = 0 or d.text is null
                                             or d.state in ('SECRET', 'UNSUPPORTED', 'NEEDS_POPPLER')) then null
            when d.recognised = cardinality(d.scanned) and d.recognised >= least(greatest(d.pages, 1), $6::int) then 'DONE'
            when d.requested and d.languages <> 'unavailable' then 'RUNNING'
            when d.type is not null then 'AVAILABLE' end as recognition
from (select) one
left join document_text d on (d.shard_key, d.item, d.t, d.number) = ($1, $2, $3::text::timestamptz, $4)
