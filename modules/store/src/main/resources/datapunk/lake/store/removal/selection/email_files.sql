-- The number of files that are attached to the selected emails.
select coalesce(sum(m.files), 0)
from (values (?::int, ?::uuid)) a(shard, id)
join selection_item e on e.selection = a.id and e.shard_key = a.shard and e.kind = 'message'
join stream s on s.shard_key = a.shard and s.kind = e.kind
cross join lateral (
    select max(jsonb_array_length(attributes -> 'attachments')) as files from stored_item i
    where i.shard_key = a.shard and i.stream = s.id and i.t = mail_time(e.millis) and i.id = e.item
      and jsonb_typeof(attributes -> 'attachments') = 'array') m
