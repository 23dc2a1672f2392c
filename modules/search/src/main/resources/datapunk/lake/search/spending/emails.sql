-- The emails of a period whose text or attachments match a pattern, the latest first, with those texts.
-- $1 is the owner, $2 and $3 the period in milliseconds and $4 the pattern. If $5 is an ID, only that email is read.
select mail_millis(i.t), i.id, coalesce(i.title, ''), coalesce(i.people[1], ''), left(x.texts, 200000)
from stream s
cross join lateral (
    select distinct on (t, id) t, id, title, body, people, attributes
    from current_item
    where shard_key = $1 and stream = s.id::int and t between mail_time($2) and mail_time($3) and ($5::uuid is null or id = $5::uuid)
    order by t, id, stated desc, payload desc -- as in item_shown
) i
cross join lateral (
    select concat_ws(' ', i.title, i.body, string_agg(d.text, ' ')) as texts
    from document_text d
    where (d.item, d.t, d.shard_key) = (i.id, i.t, $1)
) x
where s.shard_key = $1 and s.kind = 'message' and s.feed = 'mail'
  and ($5::uuid is not null or (i.attributes -> 'X-Gmail-Labels' ? 'Spam') is not true and x.texts ~* $4::text)
order by i.t desc
limit 20
