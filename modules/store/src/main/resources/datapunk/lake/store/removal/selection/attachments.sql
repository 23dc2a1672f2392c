-- The IDs of the stored files that are attached to the selected messages.
select distinct f.id
from (values (?::int, ?::uuid)) a(shard, id)
join selection_item e on e.selection = a.id and e.shard_key = a.shard and e.kind in ('chat', 'call')
join stream s on s.shard_key = a.shard and s.kind = e.kind
cross join lateral (
    select parent, attributes from current_item i
    where i.shard_key = a.shard and i.stream = s.id and i.t = mail_time(e.millis) and i.id = e.item
      and i.attributes -> 'attachments' is not null
    offset 0) m
cross join lateral attached_files(a.shard, m.parent, m.attributes) f
