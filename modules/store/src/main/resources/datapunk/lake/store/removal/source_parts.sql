-- The versions of some items of a stream, at any time.
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from stream s
join stored_item i on i.shard_key = s.shard_key and i.stream = s.id
where s.shard_key = ? and s.id = ? and i.id = any (?)
