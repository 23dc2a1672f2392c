-- The documents that only readers older than $2 have seen.
with older as materialized (
    select id from reading where shard_key = $1 and format = 'document' and reader_version < $2 and records > 0
)
select id
from supported_items(array(
    select u from stream s join support u on u.shard_key = s.shard_key and u.stream = s.id
    where s.shard_key = $1 and s.kind = 'document'))
where exists (table older)
group by id
having bool_and(reading in (table older))
