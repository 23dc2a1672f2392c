-- Skips existing rows beforehand: a conflict would wait for the transaction that is updating the row.
insert into consumer (shard_key, name)
select a.shard_key, a.name
from (select ?::int as shard_key, unnest(?::text[]) as name) a
where not exists (select from consumer c where c.shard_key = a.shard_key and c.name = a.name)
on conflict (shard_key, name) do nothing
