-- The payments for which one from another statement is shown, with its ID. $1 is the owner.
select distinct i.id, i.replaced_by
from stream s
join stored_item i on i.shard_key = $1 and i.stream = s.id::int
where s.shard_key = $1 and s.kind = 'payment' and i.replaced_by <> i.id
