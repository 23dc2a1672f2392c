-- A row if the messages of a former conversation must not move to the joined one: if the former is removed without it,
-- or if the joined one is removed and the lake still shows the former.
select
from (values (?::int, ?::int, ?::uuid, ?::uuid)) a(shard, stream, former, joined)
cross join lateral (
    select min(entry) filter (where id = a.former) as former, min(entry) filter (where id = a.joined) as joined
    from removed_item
    where shard_key = a.shard and id in (a.former, a.joined) and conversation) mark
where mark.former is distinct from mark.joined
  and (mark.former is not null
       or exists (select from current_item i
                  where i.shard_key::bigint = a.shard and i.stream = a.stream and i.parent = a.former))
