-- The IDs of the chat files of the messages and conversations of some entries, each with its entry.
-- It needs the messages, so it precedes their deletion.
with marks as (
    select * from removed_item where shard_key = ? and entry = any (?) and kind in ('chat', 'call')
)
select f.id, r.entry
from marks r
cross join lateral (
    select parent, attributes from stored_item i
    where not r.conversation and i.shard_key = r.shard_key and i.stream = r.stream and i.t = r.t and i.id = r.id
      and i.payload <> all (r.spared)
    union all
    select parent, attributes from stored_item i
    where r.conversation and i.shard_key::bigint = r.shard_key and i.stream = r.stream and i.parent = r.id
      and i.attributes -> 'attachments' is not null
    offset 0) m
cross join lateral attached_files(r.shard_key, m.parent, m.attributes) f
union
select c.id, r.entry from marks r join chat_file_source c on r.conversation and c.shard_key = r.shard_key and r.id = any (c.conversations)
