-- The empty period stands for single items. Without any period, the count would be taken for deleted positions.
update reading r
set deleted = deleted + l.lost,
    deleted_periods = array(select distinct p from unnest(deleted_periods || 'empty'::int8range) p order by p)
from (values (?::int)) a(shard), unnest(?::uuid[], ?::bigint[]) l(id, lost)
where r.shard_key = a.shard and r.id = l.id
