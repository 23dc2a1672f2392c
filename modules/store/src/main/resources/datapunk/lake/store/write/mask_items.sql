-- The items of some days of a stream, with the columns of item_contents.
select id, payload, (extract(epoch from coalesce(t_start, nullif(t, '-infinity'))) * 1000)::bigint,
       (extract(epoch from t_end) * 1000)::bigint, st_asewkb(geom), coalesce(title, ''), coalesce(body, ''),
       coalesce(people, '{}'), coalesce(links, '{}'), coalesce(media, '{}'), coalesce(attributes, '{}')::text, parent
from stored_item
where shard_key = ? and stream = ? and t between day_first(?) and day_last(?)
