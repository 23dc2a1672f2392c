-- Conversations, latest first. $2: their service, or null; $3: the offset; $4: the limit.
select id, service, coalesce(title, ''), people, attributes
from conversation
where shard_key::bigint = $1::int and coalesce(service = $2::text, true)
order by t desc, id
offset $3::int limit $4::int
