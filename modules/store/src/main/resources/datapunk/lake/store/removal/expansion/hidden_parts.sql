-- The hidden items of some entries, as in parts.sql, with or without their attachments.
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t)), a.n
from unnest(?::text[]) with ordinality a(entry, n)
cross join lateral (
    select * from removed_item where shard_key = ? and entry = a.entry and not conversation and (? or not attached) offset 0) r
join stream s on s.shard_key = r.shard_key and s.id = r.stream
cross join lateral (
    select t, id, t_start, t_end, payload from hidden_item
    where not r.any_time and shard_key = r.shard_key and stream = r.stream and t = r.t and id = r.id
    union all
    select t, id, t_start, t_end, payload from hidden_item
    where r.any_time and shard_key = r.shard_key and stream = r.stream and id = r.id
) i
where i.payload <> all (r.spared)
