-- The conversation that has the messages of a former one, unless that still has messages itself.
-- $2: the former ID; $3: the same as in the attribute. The inner query can use no index but item_former_conversation.
select m.parent
from (select parent from current_item
      where shard_key::bigint = $1::int and attributes ? 'former conversation'
        and left(attributes ->> 'former conversation', 40) = $3
      offset 0) m
where m.parent is not null
  and not exists (select from stream s
                  cross join lateral (select from current_item i
                                      where i.shard_key::bigint = $1::int and i.stream = s.id::int and i.parent = $2
                                      limit 1) i
                  where s.shard_key = $1::int and s.kind in ('chat', 'call'))
limit 1
