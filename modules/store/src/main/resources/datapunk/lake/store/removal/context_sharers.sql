-- Of some marked messages of one conversation, all but every sixteenth. The context of that one has its neighbours.
select id
from (select a.id, row_number() over (partition by i.parent order by a.millis, a.id) as number
      from unnest(?::bigint[]::int[], ?::uuid[], ?::bigint[]) a(stream, id, millis)
      cross join lateral (
          select parent from stored_item i
          where i.shard_key = ? and i.stream = a.stream and i.t = mail_time(a.millis) and i.id = a.id
          limit 1) i) m
where number % 16 <> 1
