-- The hidden items of an entry.
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from removed_item r
join stream s on s.shard_key = r.shard_key and s.id = r.stream
join hidden_item i on i.shard_key = r.shard_key and i.stream = r.stream and i.id = r.id and (r.any_time or i.t = r.t)
where r.shard_key = ? and r.entry = ? and not r.conversation and i.payload <> all (r.spared)
