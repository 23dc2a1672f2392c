-- The text of a document ($2, $3, $4), and the keys of at most $5 others with its content.
select coalesce(d.text, (select translate(i.body, e'\f', e'\n') from stream s, item_shown($1, s.id::int, '-infinity', $2) i
                         where s.shard_key = $1 and s.kind = 'document' limit 1), '') as text,
       (select jsonb_agg(to_jsonb(o))
        from (select item, t, number, stream from document_text o
              where o.shard_key = $1 and o.content = d.content and (o.item, o.t, o.number) <> (d.item, d.t, d.number)
              order by t limit $5::int) o) as copies
from (select) one
left join document_text d on (d.shard_key, d.item, d.t, d.number) = ($1, $2, $3::text::timestamptz, $4)
