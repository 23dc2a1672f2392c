-- The days on which readings state some kinds, with the number of observations that have to be read to remove them.
select s.stream, t.kind, s.day,
       coalesce((select sum(b.n) from block b where b.shard_key = s.shard_key and b.stream = s.stream and b.day = s.day),
                (select sum(b.n) from series b where b.shard_key = s.shard_key and b.stream = s.stream and b.day = s.day),
                (select d.n from item_day d where d.shard_key = s.shard_key and d.stream = s.stream and d.day = s.day),
                0) as n,
       t.feed, is_mixed_stream(t.kind, t.feed)
from (select distinct shard_key, stream, day from support where shard_key = ? and reading_id = any (?)) s
join stream t on t.shard_key = s.shard_key and t.id = s.stream
    and array[selected_kind(t.kind, t.feed), case when is_mixed_stream(t.kind, t.feed) then 'place' end,
              case when is_from_email(t.feed) then 'message' end] && ?::text[]
order by s.stream, s.day
