-- The conversations that a reader has joined with this one, and of which the lake shows no message by itself.
select f.id
from (values (?::int, ?::int, ?::uuid)) a(shard, stream, parent)
cross join lateral (
    select distinct substring(i.attributes ->> 'former conversation' from '^x([0-9a-f]{32})$')::uuid as id
    from stored_item i
    where i.shard_key::bigint = a.shard and i.stream = a.stream and i.parent = a.parent
      and i.attributes -> 'former conversation' is not null) f
where f.id <> a.parent
  and not exists (select from current_item i where i.shard_key::bigint = a.shard and i.stream = a.stream and i.parent = f.id)
  and not exists (select from removed_item r where r.shard_key = a.shard and r.id = f.id)
