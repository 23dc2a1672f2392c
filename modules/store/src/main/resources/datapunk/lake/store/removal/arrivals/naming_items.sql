-- Some items of a stream, with the columns of item_contents.sql.
select i.id, payload, (extract(epoch from coalesce(t_start, nullif(t, '-infinity'))) * 1000)::bigint,
       (extract(epoch from t_end) * 1000)::bigint, st_asewkb(geom),
       coalesce(title, ''), coalesce(body, ''), coalesce(people, '{}'), coalesce(links, '{}'), coalesce(media, '{}'),
       attributes::text, parent
from unnest(?::uuid[], ?::bigint[]) a(id, millis)
join stored_item i on i.shard_key = ? and i.stream = ?::int and i.t = mail_time(a.millis) and i.id = a.id
