-- The periods to which this content, or another export of a chat, lost locations under other options.
select distinct mail_millis((c.value ->> 'start')::timestamptz), mail_millis((c.value ->> 'end')::timestamptz),
       f.value ->> 1, f.key = a.content
from (values (?::int, ?::uuid::text, ?::text, mark_options(?::jsonb), ?::boolean)) a(shard, content, format, options, is_chat)
join correction c on c.shard_key = a.shard and (a.is_chat or c.contents -> a.content is not null)
cross join jsonb_each(c.contents) f
where f.value ->> 1 <> a.options and (f.key = a.content or a.is_chat and f.value ->> 0 = a.format)
