-- Describes the documents with some keys ($2) whose items are shown. One without a row has only its item's text.
select k.item, mail_millis(k.t) as millis, k.number, y.type, coalesce(d.pages, 0) as pages, coalesce(d.truncated, false) as truncated,
       coalesce(case when k.number = 0 then i.title else nullif(i.attributes -> 'attachments' -> k.number - 1 ->> 'name', '') end,
                'attachment-' || k.number || case when y.type = 'PDF' then '.pdf' else '' end) as name,
       coalesce(d.bytes, substring(i.attributes ->> 'bytes' from '^\d{1,18}$')::bigint, 0) as bytes,
       case when b.body <> '' and coalesce(d.state, 'UNAVAILABLE') = 'UNAVAILABLE' then 'READY'
            when d.state is not null then d.state
            when i.attributes ? 'secret' then 'SECRET'
            when y.type = 'TEXT' then 'UNSUPPORTED' else 'PENDING' end as state,
       case when k.number > 0 then 'EMAIL'
            when exists (select from chat_file_source c where c.shard_key = $1 and c.id = k.item and c.certainty > 0 offset 0) then 'CHAT'
            else 'FILE' end as source,
       e.title as own_title, coalesce(e.day, nullif(m.t, '-infinity'), d.named, d.created) as time,
       case when e.day is not null then 'EDIT' when isfinite(m.t) then 'MESSAGE'
            when d.named is not null then 'NAME' when d.created is not null then 'FILE' end as time_from,
       btrim(translate(coalesce(substr(d.text, 1, 400), b.body, ''), e'\f', e'\n'), e'\n') as excerpt,
       m.id as message, mail_millis(m.t) as message_millis, coalesce(left(m.title, 400), '') as title,
       coalesce(case when k.number > 0 then m.people[1] else m.attributes ->> 'sender' end, '') as sender
from rows from (jsonb_to_recordset($2::jsonb) as (item uuid, t timestamptz, number int, stream int))
     with ordinality k(item, t, number, stream, n)
cross join lateral item_shown($1, k.stream, k.t, k.item) i
left join lateral (select * from document_text where (item, t, number, shard_key) = (k.item, k.t, k.number, $1) offset 0) d on true
cross join document_edit($1, k.item, k.t, k.number, d.content) e
cross join lateral (select coalesce(d.type, document_type(i.title, i.attributes ->> 'type'), 'TEXT') as type) y
cross join lateral (select case when k.number = 0 then substr(i.body, 1, 400) end as body) b
left join lateral (
    select i.id, i.t, i.title, i.people, i.attributes where k.number > 0
    union all
    select id, t, title, people, attributes from item_shown($1, d.message_stream, d.message_t, d.message)) m on true
order by k.n
