-- All versions of the messages of a stream that some entries have marked.
select i.id, i.parent, coalesce(i.body, ''), coalesce(i.attributes, '{}')::text
from removed_item r
join stored_item i on i.shard_key = r.shard_key and i.stream = r.stream and i.t = r.t and i.id = r.id
where r.shard_key = ? and r.stream = ? and r.entry = any (?) and i.parent is not null
