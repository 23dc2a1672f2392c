-- The items of hidden photos that have lost their position, in the file or in its sidecar.
select r.id
from removed_item r
where r.shard_key = $1 and r.kind = 'media' and r.entry in (
    select p.entry
    from hidden_item h
    join removed_item p on p.shard_key = h.shard_key and p.id = h.id and p.stream = h.stream
    where h.shard_key = $1 and h.attributes ? 'positionDeleted')
