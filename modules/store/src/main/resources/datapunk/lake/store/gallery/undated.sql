-- The media items without a time: those that exist, and those that stored photos still have.
select i.id
from stream s
join item i on i.shard_key = $1 and i.stream = s.id and i.t = '-infinity'
where s.shard_key = $1 and s.kind = 'media'
union
select id from photo_part where shard_key = $1 and stored = 9223372036854775807
