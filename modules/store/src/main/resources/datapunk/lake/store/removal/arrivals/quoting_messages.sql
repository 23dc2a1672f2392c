-- The messages of some conversations that quote another one, with the columns of item_contents.sql.
select id, payload, mail_millis(coalesce(t_start, t)), (extract(epoch from t_end) * 1000)::bigint, st_asewkb(geom),
       coalesce(title, ''), coalesce(body, ''), coalesce(people, '{}'), coalesce(links, '{}'), coalesce(media, '{}'),
       attributes::text, parent
from stored_item
where shard_key::bigint = ? and stream = ?::int and parent = any (?) and attributes -> 'quotedText' is not null
