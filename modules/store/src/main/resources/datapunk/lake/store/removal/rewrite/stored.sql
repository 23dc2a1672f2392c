-- The positions of those items that the lake has, with the same content.
select n.position
from (values (?::int)) a(shard),
     unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::uuid[], ?::uuid[]) n(position, stream, t, id, payload)
where exists (select from stored_item i
              where i.shard_key = a.shard and i.stream = n.stream::int and i.t = mail_time(n.t) and i.id = n.id
                and i.payload = n.payload)
