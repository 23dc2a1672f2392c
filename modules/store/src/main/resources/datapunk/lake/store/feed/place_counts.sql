-- The visible items that belong to places although their kinds do not. The files of chats count as chats.
select s.kind, count(distinct (i.t, i.id))
from stream s
cross join lateral (select * from current_item where shard_key = $1 and stream = s.id offset 0) i
where s.shard_key = $1 and (is_place_stream(s.kind, s.feed) or is_mixed_stream(s.kind, s.feed))
  and is_about_places(s.kind, s.feed, i.attributes, i.body)
  and not exists (select from chat_file f where f.shard_key = $1 and f.id = i.id and not f.elsewhere offset 0)
group by s.kind
