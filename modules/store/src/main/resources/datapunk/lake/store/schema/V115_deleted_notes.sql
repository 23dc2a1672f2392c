set local lake.fence = off;

-- A deleted note has lost only its place in the list of notes.
delete from correction c using correction d
where d.value ->> 'kind' = 'set-note' and d.value ->> 'text' = '' and c.shard_key = d.shard_key and c.number < d.number
  and c.value ->> 'kind' = 'set-note' and c.value ->> 'text' <> '' and c.value - 'text' = d.value - 'text';

-- A booking in a deleted period has kept its address.
update correction set replay = true
where value ->> 'kind' = 'delete' and shard_key in (select shard_key from stream where kind = 'booking');

set local lake.fence = default;
