insert into selection_item (shard_key, selection, position, millis, item, kind)
select ?, ?, ? + a.n, a.millis, a.item, a.kind
from unnest(?::bigint[], ?::uuid[], ?::text[]) with ordinality a(millis, item, kind, n)
