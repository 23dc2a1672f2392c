-- The messages, notes and posts of a period that may have files, as in parts.sql.
select distinct s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from stream s
join current_item i on i.shard_key = s.shard_key and i.stream = s.id and i.t between mail_time(?::bigint) and mail_time(?::bigint)
where s.shard_key = ? and s.kind in ('chat', 'call', 'note', 'post')
  and (i.attributes -> 'attachments' is not null or i.media is not null)
